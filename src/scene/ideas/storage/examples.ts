import type { Example } from '../../scene.ts';
import { remove, typed } from '../kit/acts.ts';
import { apply, workload } from '../kit/examples.ts';
import { TEXT } from './text.ts';

const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };

const shop = (claim: object): object =>
  workload('shop', {
    kind: 'StatefulSet',
    container: {
      volumeMounts: [
        { name: 'cache', mountPath: '/cache' },
        { name: 'data', mountPath: '/data' },
      ],
    },
    pod: { volumes: [{ name: 'cache', emptyDir: {} }] },
    spec: { serviceName: 'shop', volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] },
  });

const WRITTEN: Example['steps'] = [
  apply(shop(CLAIM)),
  { waitMs: 30_000 },
  typed('kubectl exec shop-0 -- touch /tmp/draft.txt /cache/pages.txt /data/orders.txt'),
  { waitMs: 2_000 },
];

const example = (name: keyof typeof TEXT.examples, steps: Example['steps'], workers = 1): Example => ({
  ...{ name, title: TEXT.examples[name], cluster: { workers }, steps },
});

export const EXAMPLES: readonly Example[] = [
  example('files', WRITTEN),
  example('new', [apply(shop(CLAIM)), { waitMs: 500 }]),
  example('inUse', [...WRITTEN, remove('PersistentVolumeClaim/default/data-shop-0'), { waitMs: 1_000 }]),
  example(
    'tied',
    [
      // The volume is made where the pod first runs, so the other node is closed until then.
      { act: 'cordon', node: 'kind-worker2', unschedulable: true },
      ...WRITTEN,
      { act: 'cordon', node: 'kind-worker2', unschedulable: false },
      { act: 'cordon', node: 'kind-worker', unschedulable: true },
      remove('Pod/default/shop-0'),
      { waitMs: 5_000 },
    ],
    2,
  ),
];
