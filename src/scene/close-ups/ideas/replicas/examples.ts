import operator from '../../../../model/operator.yaml?raw';
import type { Example } from '../../../kit/scene.ts';
import { apply, service, workload } from '../../../kit/sheet/examples.ts';
import { readyAfter } from '../../../kit/sheet/workloads.ts';
import { OPERATOR, TEXT } from './text.ts';

const SHOP = apply(workload('shop', { replicas: 3, container: readyAfter(3) }), service('shop'));
const SETTLED = { waitMs: 30_000 };
const BARE = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'shop' },
  spec: { containers: [{ name: 'shop', image: 'orrery/shop:1.0' }] },
};
const WEBSITE = 'apiVersion: example.com/v1\nkind: Website\nmetadata: { name: blog }\nspec: { replicas: 2 }\n';

export const EXAMPLES: readonly Example[] = [
  { name: 'deployment', title: TEXT.examples.deployment, steps: [SHOP, SETTLED] },
  { name: 'bare', title: TEXT.examples.bare, steps: [apply(BARE), SETTLED] },
  {
    name: 'down',
    title: TEXT.examples.down,
    steps: [
      ...[SHOP, SETTLED],
      {
        act: 'inject',
        fault: { kind: 'component-crash', target: 'controller-manager@kind-control-plane', stay: true },
      },
      { waitMs: 1_000 },
    ],
  },
  { name: 'service', title: TEXT.examples.service, steps: [SHOP, SETTLED], subject: 'Service/default/shop' },
  {
    name: 'operator',
    title: OPERATOR.example,
    steps: [{ act: 'apply', text: operator }, { waitMs: 10_000 }, { act: 'apply', text: WEBSITE }, SETTLED],
  },
];
