import { expect, test } from 'vitest';
import { createCluster, restore, type SimulatedCluster } from '../index.ts';
import { eventsOf, live, on, podOf } from './storage.ts';

const priorityClass = (name: string, value: number, more: object = {}): object => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
  ...more,
});
const base = live(
  createCluster({ workers: 2, addons: false }),
  [
    priorityClass('low', 1),
    priorityClass('mid', 5),
    priorityClass('high', 9),
    priorityClass('polite', 9, { preemptionPolicy: 'Never' }),
  ],
  1,
);
const cores = Number(
  (base.get('Node', null, 'kind-worker') as { status?: { capacity: { cpu: string } } }).status?.capacity.cpu,
);
const FIRST = on('kind-worker');
const SECOND = on('kind-worker2');

/** A pod that asks for so many quarters of a node. */
function pod(name: string, priorityClassName: string, quarters: number, spec: object = {}): object {
  const containers = [
    {
      name: 'c',
      image: 'busybox:1.36',
      command: ['sleep', '9999'],
      resources: { requests: { cpu: `${cores * quarters * 250}m` } },
    },
  ];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { name } },
    spec: { priorityClassName, terminationGracePeriodSeconds: 5, containers, ...spec },
  };
}

const running = (cluster: SimulatedCluster): string =>
  cluster
    .list('Pod', 'default')
    .map(({ metadata }) => metadata.name)
    .filter((name) => podOf(cluster, name).status?.phase === 'Running')
    .sort()
    .join(' ');
const budget = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'a' },
  spec: { minAvailable: 1, selector: { matchLabels: { name: 'a' } } },
};

test.each<[string, object[], string]>([
  [
    'the lowest priority goes, and no more than needed',
    [pod('a', 'low', 2, FIRST), pod('b', 'mid', 2, FIRST), pod('c', 'mid', 4, SECOND)],
    'b c new',
  ],
  [
    'one victim is better than two',
    [pod('a', 'low', 1, FIRST), pod('b', 'low', 1, FIRST), pod('c', 'high', 2, FIRST), pod('d', 'low', 4, SECOND)],
    'a b c new',
  ],
  ['a budget weighs more than priority', [pod('a', 'low', 4, FIRST), pod('b', 'mid', 4, SECOND), budget], 'a new'],
  ['nobody of the same priority goes', [pod('a', 'high', 4), pod('b', 'high', 4)], 'a b'],
])('%s', (_what, before, after) => {
  expect(running(live(live(base.fork(), before), [pod('new', 'high', 2)]))).toBe(after);
});

test('FailedScheduling says why preemption did not help', () => {
  const cluster = live(base.fork(), [
    pod('a', 'low', 1, FIRST),
    pod('b', 'high', 3, FIRST),
    pod('c', 'high', 4, SECOND),
  ]);
  live(cluster, [pod('large', 'high', 2), pod('patient', 'polite', 1)], 1);
  expect(eventsOf(cluster, 'large')).toContain(
    'preemption: 0/3 nodes are available: 1 Insufficient cpu, 1 No preemption victims found for incoming pod, 1 Preemption is not helpful for scheduling.',
  );
  expect(eventsOf(cluster, 'patient')).toContain('preemption: not eligible due to preemptionPolicy=Never.');
});

test('room is held for the nominated pod, also across a snapshot, and its decision names the victims', () => {
  const first = live(live(base.fork(), [pod('a', 'low', 2, FIRST)]), [pod('new', 'high', 4, FIRST)], 1);
  const cluster = live(restore(JSON.parse(JSON.stringify(first.snapshot()))), [pod('small', 'mid', 1, FIRST)]);
  expect(running(cluster)).toBe('new');
  expect(podOf(cluster, 'small').spec.nodeName).toBeUndefined();
  expect(cluster.schedulingDecision('default', 'new')).toMatchObject({
    node: 'kind-worker',
    preemption: { victims: [{ pod: 'default/a', priority: 1 }] },
  });
});

test('a kubelet makes room for a critical pod, and for no other', () => {
  const here = { nodeName: 'kind-worker' };
  const cluster = live(base.fork(), [pod('a', 'low', 3, here), pod('b', 'low', 1, here)]);
  live(
    cluster,
    [
      pod('plain', 'high', 1, here),
      pod('vital', 'system-node-critical', 1, here),
      pod('huge', 'system-node-critical', 5, here),
    ],
    3,
  );
  expect(podOf(cluster, 'vital').status?.phase).toBe('Pending');
  cluster.advance(10_000);
  expect(running(cluster)).toBe('a vital');
  expect(['b', 'plain', 'huge'].map((name) => podOf(cluster, name).status?.reason)).toEqual([
    'Preempting',
    'OutOfcpu',
    'UnexpectedAdmissionError',
  ]);
});
