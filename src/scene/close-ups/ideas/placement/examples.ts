import type { MachineSpec } from '../../../../model/state/options.ts';
import type { Example } from '../../../kit/scene.ts';
import { patch, scale } from '../../../kit/sheet/acts.ts';
import { apply, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { HOSTNAME } from './rules.ts';
import { TEXT } from './text.ts';

const SHOP = 'Deployment/default/shop';

const clusterOf = (...workers: readonly Partial<MachineSpec>[]): Example['cluster'] => ({
  machines: [
    { name: 'kind-control-plane', role: 'control-plane' },
    ...workers.map((one, i): MachineSpec => ({ name: `kind-worker${i === 0 ? '' : i + 1}`, role: 'worker', ...one })),
  ],
});

const shop = (pod: object, replicas = 1, container?: object) =>
  apply(
    workload('shop', {
      replicas,
      container,
      spec: { strategy: { type: 'Recreate' } },
      pod: { terminationGracePeriodSeconds: 1, ...pod },
    }),
  );

const GPU = [{ key: 'gpu', effect: 'NoSchedule' }];
const DISKS = clusterOf(
  { labels: { disk: 'hdd' } },
  { labels: { disk: 'ssd' }, taints: GPU },
  { labels: { disk: 'hdd' } },
);
const ITS_OWN = { labelSelector: { matchLabels: { app: 'shop' } } };
const APART = { requiredDuringSchedulingIgnoredDuringExecution: [{ ...ITS_OWN, topologyKey: HOSTNAME }] };
const SPREAD = {
  ...ITS_OWN,
  maxSkew: 1,
  topologyKey: 'topology.kubernetes.io/zone',
  whenUnsatisfiable: 'DoNotSchedule',
};
const TAINT = patch('Node//kind-worker', { spec: { taints: [{ key: 'repair', effect: 'NoSchedule' }] } }, 'merge');

export const EXAMPLES: readonly Example[] = [
  {
    name: 'label',
    title: TEXT.examples.label,
    cluster: clusterOf(
      { labels: { disk: 'hdd' }, cpu: '8' },
      { labels: { disk: 'ssd' }, cpu: '4' },
      { labels: { disk: 'ssd' }, cpu: '2' },
    ),
    steps: [shop({}, 1, { resources: { requests: { cpu: '1' } } }), UNTIL_READY],
  },
  {
    name: 'rules',
    title: TEXT.examples.rules,
    cluster: DISKS,
    steps: [shop({ nodeSelector: { disk: 'ssd' } }), UNTIL_READY],
  },
  {
    name: 'permits',
    title: TEXT.examples.permits,
    // The scheduler prefers the node on which the pod takes the smallest share.
    cluster: clusterOf(
      { labels: { disk: 'hdd' } },
      { labels: { disk: 'ssd' }, taints: GPU, cpu: '2' },
      { labels: { disk: 'hdd' } },
    ),
    steps: [
      shop({ tolerations: [{ key: 'gpu', operator: 'Exists' }] }, 1, { resources: { requests: { cpu: '1' } } }),
      UNTIL_READY,
    ],
  },
  {
    name: 'evicts',
    title: TEXT.examples.evicts,
    cluster: { workers: 3 },
    steps: [shop({}, 3), UNTIL_READY, TAINT, { waitMs: 2_000 }, scale(SHOP, 4), UNTIL_READY],
  },
  {
    name: 'apart',
    title: TEXT.examples.apart,
    cluster: { workers: 3 },
    steps: [shop({ affinity: { podAntiAffinity: APART } }), UNTIL_READY, scale(SHOP, 2), UNTIL_READY],
  },
  {
    name: 'zones',
    title: TEXT.examples.zones,
    cluster: clusterOf({ zone: 'a' }, { zone: 'a' }, { zone: 'b' }),
    steps: [shop({ topologySpreadConstraints: [SPREAD] }, 3), UNTIL_READY, scale(SHOP, 4), UNTIL_READY],
  },
];
