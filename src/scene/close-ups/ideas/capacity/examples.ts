import type { Example } from '../../../kit/scene.ts';
import { apply, describedImages, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const IMAGES = describedImages(
  { image: 'stock:1', cpuMillis: 300, memoryMiB: 900 },
  { image: 'database:1', cpuMillis: 400, memoryMiB: 1200 },
  { image: 'shop:1', cpuMillis: 1000, memoryMiB: 400 },
  { image: 'report:1', cpuMillis: 2400 },
);
const cluster = { workers: 2, nodeResources: { cpu: '4', memory: '8Gi' } };
const subject = 'Deployment/default/shop';

const asking = (name: string, requests: object, pod: object = {}): object =>
  workload(name, {
    image: `${name}:1`,
    container: { resources: { requests } },
    spec: { strategy: { type: 'Recreate' } },
    pod: { terminationGracePeriodSeconds: 1, ...pod },
  });
const on = (node: string): object => ({ nodeSelector: { 'kubernetes.io/hostname': node } });

const example = (name: keyof typeof TEXT.examples, tenants: readonly object[], requests: object): Example => ({
  name,
  title: TEXT.examples[name],
  cluster,
  subject,
  steps: [apply(IMAGES, ...tenants), UNTIL_READY, apply(asking('shop', requests)), { waitMs: 8_000 }],
});

const STOCK = asking('stock', { cpu: '3' }, on('kind-worker'));
const DATABASE = asking('database', { cpu: '2400m' }, on('kind-worker2'));
const priority = (name: string, value: number): object => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
});

export const EXAMPLES: readonly Example[] = [
  example('cpu', [STOCK, DATABASE], { cpu: '2250m' }),
  {
    ...example(
      'memory',
      [
        asking('stock', { memory: '5Gi' }, on('kind-worker')),
        asking('database', { memory: '6Gi' }, on('kind-worker2')),
      ],
      { cpu: '500m', memory: '4Gi' },
    ),
    choices: { resource: 'memory' },
  },
  example('over', [STOCK, asking('report', { cpu: '1400m' }, on('kind-worker2'))], { cpu: '2' }),
  example('unreserved', [STOCK, asking('report', {}, on('kind-worker2'))], { cpu: '2' }),
  example(
    'preemption',
    [
      priority('urgent', 1000),
      priority('important', 500),
      STOCK,
      asking('database', { cpu: '2400m' }, { ...on('kind-worker2'), priorityClassName: 'important' }),
    ],
    { cpu: '2250m' },
  ),
];
