import type { Example } from '../../../kit/scene.ts';
import { apply, service, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const every = (periodSeconds: number, port: number, path: string, failureThreshold = 3): object => ({
  httpGet: { path, port },
  periodSeconds,
  failureThreshold,
});

const USERS = { act: 'ask', users: { to: 'Service/default/shop', via: '*', perSecond: 6 } } as const;

function example(name: keyof typeof TEXT.examples, objects: readonly object[], waitMs: number): Example {
  const steps = [apply(...objects), { waitMs: 2_000 }, USERS, { waitMs }];
  return { name, title: TEXT.examples[name], cluster: { workers: 1 }, steps };
}

const shop = (image: string, container: object): object[] => [
  workload('shop', { image, container, pod: { terminationGracePeriodSeconds: 1 } }),
  service('shop', { type: 'NodePort' }),
];

const SLOW = { readinessProbe: every(4, 8080, '/healthz'), livenessProbe: every(4, 8080, '/healthz') };

export const EXAMPLES: readonly Example[] = [
  example(
    'broken',
    [
      workload('shop', {
        image: 'nginx:1.27',
        replicas: 2,
        container: { readinessProbe: every(4, 80, '/'), livenessProbe: every(10, 80, '/') },
      }),
      service('shop', { type: 'NodePort', ports: [{ port: 80 }] }),
    ],
    65_000,
  ),
  example('slow', shop('orrery/shop:2.0', SLOW), 44_000),
  example('startup', shop('orrery/shop:2.0', { ...SLOW, startupProbe: every(4, 8080, '/healthz', 10) }), 32_000),
  example('crash', shop('orrery/shop:3.0', {}), 110_000),
];
