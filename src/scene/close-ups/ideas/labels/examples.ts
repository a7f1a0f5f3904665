import type { Example } from '../../../kit/scene.ts';
import { apply, service, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

/** No controller replaces such a pod when the reader changes its labels. */
const barePod = (name: string, image: string, labels: object): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels },
  spec: { containers: [{ name, image }] },
});

const APPS = [
  barePod('shop-1', 'orrery/shop:1.0', { app: 'shop', track: 'stable' }),
  barePod('shop-2', 'orrery/shop:1.0', { app: 'shop', track: 'stable' }),
  barePod('shop-preview', 'orrery/shop:1.1', { app: 'shop', track: 'preview', beta: 'yes' }),
  barePod('stock', 'orrery/stock:1.0', { app: 'stock', track: 'stable' }),
];
const SHOP = service('website', { type: 'NodePort', selector: { app: 'shop', track: 'stable' } });
const USERS = [{ act: 'ask', users: { to: 'Service/default/website', perSecond: 5 } }, { waitMs: 2_000 }] as const;
const NEVER_READY = { readinessProbe: { httpGet: { path: '/', port: 9090 } } };

const POLICY = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'released' },
  spec: {
    podSelector: {
      matchExpressions: [
        { key: 'app', operator: 'In', values: ['shop', 'stock'] },
        { key: 'beta', operator: 'DoesNotExist' },
      ],
    },
  },
};

export const EXAMPLES: readonly Example[] = [
  { name: 'service', title: TEXT.examples.service, steps: [apply(...APPS, SHOP), UNTIL_READY, ...USERS] },
  {
    name: 'unready',
    title: TEXT.examples.unready,
    steps: [
      apply(
        workload('shop', { replicas: 2, labels: { track: 'stable' } }),
        workload('shop-new', { labels: { app: 'shop', track: 'new' }, container: NEVER_READY }),
        service('website', { type: 'NodePort', selector: { app: 'shop' } }),
      ),
      ...[UNTIL_READY, ...USERS],
    ],
  },
  { name: 'workload', title: TEXT.examples.workload, steps: [apply(workload('shop', { replicas: 3 })), UNTIL_READY] },
  {
    name: 'sets',
    title: TEXT.examples.sets,
    steps: [apply(...APPS, POLICY), UNTIL_READY],
    subject: 'NetworkPolicy/default/released',
  },
];
