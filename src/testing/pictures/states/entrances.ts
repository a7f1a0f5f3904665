import type { States } from '../reader.ts';

export const STATES: States = {
  ClusterIP: (reader) => reader.example().until(/no port is open.*no public address/),
  NodePort: (reader) =>
    reader
      .example()
      .press('type/NodePort')
      .wait(6_000)
      .until(/is served.*is served.*Port 3\d{4}.*no public address/),
  'the cloud makes a load balancer': (reader) =>
    reader
      .example()
      .press('type/LoadBalancer')
      .wait(3_000)
      .until(/Cloud builds/),
  LoadBalancer: (reader) =>
    reader
      .example()
      .press('type/LoadBalancer')
      .until(/(is served.*){3}Load balancer/, { withinMs: 60_000 })
      .wait(20_000)
      .until(/(is served.*){3}/),
  'back to ClusterIP': (reader) =>
    reader
      .example('pending')
      .press('type/ClusterIP')
      .wait(4_000)
      .until(/no port is open/),
  'pending without a cloud': (reader) => reader.example('pending').until(/No balancer is provided.*<pending>/),
  'the policy Local': (reader) => reader.example('local').until(/dropped/),
  'the policy Cluster': (reader) =>
    reader
      .example('local')
      .press('policy/Cluster')
      .wait(5_000)
      .until(/^(?!.*dropped).*Every node passes/),
  headless: (reader) => reader.example('headless').until(/DNS lists the pods.*headless/),
};
