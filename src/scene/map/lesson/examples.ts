import type { Example } from '../../kit/scene.ts';
import { scale } from '../../kit/sheet/acts.ts';
import { apply, service, UNTIL_READY, workload } from '../../kit/sheet/examples.ts';
import { PLAIN } from './text.ts';

const shopBehind = (type: string) => apply(workload('shop', { replicas: 3 }), service('shop', { type }));

export const SHOP = shopBehind('NodePort');

export const ONE_POD = apply(workload('shop'));

const USERS = { act: 'ask', users: { to: 'Service/default/shop', via: '*', perSecond: 6 } } as const;

export const EXAMPLES: readonly Example[] = [
  { name: 'one', title: PLAIN.examples.one, cluster: { workers: 2 }, steps: [], choices: { parts: 'growing' } },
  { name: 'app', title: PLAIN.examples.app, cluster: { workers: 3 }, steps: [SHOP] },
  { name: 'ha', title: PLAIN.examples.ha, cluster: { profile: 'ha', workers: 3 }, steps: [SHOP] },
  {
    name: 'cloud',
    title: PLAIN.examples.cloud,
    cluster: { profile: 'cloud', workers: 3 },
    steps: [shopBehind('LoadBalancer')],
  },
  {
    name: 'nodes',
    title: PLAIN.examples.nodes,
    cluster: { workers: 3 },
    steps: [SHOP, UNTIL_READY, USERS, { waitMs: 3_000 }],
    choices: { parts: 'workers users' },
  },
  {
    name: 'scheduler',
    title: PLAIN.examples.scheduler,
    cluster: { workers: 3 },
    steps: [
      SHOP,
      UNTIL_READY,
      { act: 'inject', fault: { kind: 'component-crash', target: 'scheduler@kind-control-plane', stay: true } },
      { waitMs: 1_000 },
      scale('Deployment/default/shop', 4),
    ],
  },
];
