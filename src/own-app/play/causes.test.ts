import { expect, it } from 'vitest';
import { createCluster } from '../../engine/cluster.ts';
import { Evidence } from './causes.ts';
import type { Break } from './traffic.ts';

const failing = (because: string) => (): Break[] => [
  { service: 'Service/default/web', request: { failure: { because } } } as Break,
];

it.each([
  [1, ['overload']],
  [60, ['overload', 'other']],
])('requests that fail for another reason %i s after a failure leave the causes %j', (seconds, causes) => {
  const cluster = createCluster({ seed: 1, workers: 1 });
  const course = { acts: [], nodes: [], leftOver: () => [], isOver: () => true };
  const evidence = new Evidence(cluster, { kind: 'drain', target: 'kind-worker' }, course, [], []);
  evidence.add(failing('workers'));
  cluster.advanceTo(cluster.now + seconds * 1000);
  evidence.add(failing('policy'));
  expect(evidence.causes(false).map(({ why }) => why)).toEqual(causes);
});
