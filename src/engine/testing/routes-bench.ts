/** Small manifests, and a cluster to try them on, for the tests of how servers start and how they are reached. */
import type { Pod } from '../../model/api/generated/types.ts';
import type { ClusterOptions, SimulatedCluster } from '../index.ts';
import { typist } from './typist.ts';

export const pod = (name: string, container: object, spec: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: { terminationGracePeriodSeconds: 5, containers: [{ name: 'main', ...container }], ...spec },
});

export const service = (name: string, ports: readonly object[], type = 'ClusterIP'): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { type, selector: { app: name }, ports },
});

export const configMap = (name: string, data: object): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data,
});

export const variables = (values: Readonly<Record<string, string>>): object[] =>
  Object.entries(values).map(([name, value]) => ({ name, value }));

const pem = (kind: string): string => `-----BEGIN ${kind}-----\nAAAA\n-----END ${kind}-----\n`;
export const CERTIFICATE = 'ssl_certificate conf.d/tls.crt; ssl_certificate_key conf.d/tls.key;';

/** nginx with this configuration, and a certificate beside it. */
export const nginx = (name: string, config: string, container: object = {}, spec: object = {}): object[] => [
  configMap(name, { 'default.conf': config, 'tls.crt': pem('CERTIFICATE'), 'tls.key': pem('PRIVATE KEY') }),
  pod(
    name,
    { image: 'nginx:1.27', volumeMounts: [{ name: 'config', mountPath: '/etc/nginx/conf.d' }], ...container },
    { volumes: [{ name: 'config', configMap: { name } }], ...spec },
  ),
];

export interface Bench {
  readonly cluster: SimulatedCluster;
  run(line: string): string;
  /** Applies the objects, and gives their pods the time to start or to fail. */
  start(...objects: (object | object[])[]): void;
  pod(name: string): Pod;
  warnings(name: string): string;
}

export function bench(options?: ClusterOptions): Bench {
  const { cluster, run } = typist(options);
  return {
    cluster,
    run,
    start(...objects) {
      for (const object of objects.flat()) {
        const refusal = cluster.apply(JSON.stringify(object))[0]?.status;
        if (refusal) throw new Error(refusal.message);
      }
      cluster.advance(70_000);
    },
    pod: (name) => cluster.get('Pod', 'default', name) as Pod,
    warnings: (name) =>
      run(
        `kubectl get events --field-selector involvedObject.name=${name},type=Warning -o jsonpath='{.items[*].message}'`,
      ),
  };
}
