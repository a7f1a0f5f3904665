import type { Example } from '../../../kit/scene.ts';
import { apply, service, workload } from '../../../kit/sheet/examples.ts';
import { readyAfter } from '../../../kit/sheet/workloads.ts';
import { TEXT } from './text.ts';

const container = readyAfter(2);
const CLAIM = {
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const OTHERS = apply(
  workload('shop', { replicas: 3, container }),
  workload('log-agent', { kind: 'DaemonSet', container }),
);
const DATABASE = apply(
  service('db', { clusterIP: 'None' }),
  workload('db', {
    kind: 'StatefulSet',
    replicas: 3,
    image: 'orrery/stock:1.0',
    container: { ...container, volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    spec: { serviceName: 'db', volumeClaimTemplates: [CLAIM] },
  }),
);
/** The control plane is hosted elsewhere, so every node takes pods. */
const WORKERS = { controlPlanes: 0, workers: 3 };

export const EXAMPLES: readonly Example[] = [
  {
    name: 'three',
    title: TEXT.examples.three,
    cluster: WORKERS,
    subject: 'Deployment/default/shop',
    steps: [OTHERS, DATABASE, { waitMs: 60_000 }],
  },
  {
    name: 'order',
    subject: 'StatefulSet/default/db',
    title: TEXT.examples.order,
    cluster: WORKERS,
    steps: [OTHERS, { waitMs: 20_000 }, DATABASE, { waitMs: 1_000 }],
  },
  {
    name: 'taint',
    title: TEXT.examples.taint,
    cluster: { workers: 2 },
    subject: 'DaemonSet/default/log-agent',
    steps: [OTHERS, DATABASE, { waitMs: 60_000 }],
  },
];
