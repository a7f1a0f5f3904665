import type { Example } from '../../../kit/scene.ts';
import { apply, service, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { prices } from './price.ts';
import { TEXT } from './text.ts';

const SERVING: Example['steps'] = [
  apply(prices(10), workload('shop'), service('shop', { type: 'NodePort' })),
  UNTIL_READY,
  { act: 'ask', users: { to: 'Service/default/shop', via: 'kind-worker', perSecond: 2 } },
  { waitMs: 3_000 },
];

const FIVE = ['control-plane', 'control-plane2', 'control-plane3', 'control-plane4', 'control-plane5'].map(
  (name) => `etcd@kind-${name}`,
);

const example = (name: keyof typeof TEXT.examples, members: number, ...steps: Example['steps']): Example => ({
  name,
  title: TEXT.examples[name],
  steps: [...SERVING, ...steps],
  cluster: { workers: 1, controlPlanes: members },
});

export const EXAMPLES: readonly Example[] = [
  example('five', 5),
  example('three', 3),
  example('one', 1),
  example(
    'lost',
    3,
    ...FIVE.slice(0, 2).map(
      (target) => ({ act: 'inject', fault: { kind: 'component-crash', target, stay: true } }) as const,
    ),
    { waitMs: 10_000 },
  ),
];
