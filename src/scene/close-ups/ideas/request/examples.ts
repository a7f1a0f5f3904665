import type { Example } from '../../../kit/scene.ts';
import { apply, clientPod, service, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const NEVER_READY = { readinessProbe: { httpGet: { path: '/', port: 9090 } } };

const example = (name: keyof typeof TEXT.examples, url: string, targetPort = 8080, container = {}): Example => ({
  name,
  title: TEXT.examples[name],
  steps: [
    apply(
      workload('shop', { replicas: 2, container }),
      service('shop', { ports: [{ port: 80, targetPort }] }),
      clientPod(),
    ),
    UNTIL_READY,
    { act: 'ask', users: { from: 'Pod/default/client', to: `http://${url}` } },
    { waitMs: 2_500 },
  ],
});

export const EXAMPLES: readonly Example[] = [
  example('success', 'shop'),
  example('targetPort', 'shop', 3000),
  example('port', 'shop:8080'),
  example('unready', 'shop', 8080, NEVER_READY),
  example('name', 'shoq'),
];
