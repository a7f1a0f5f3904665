import { expect, test } from 'vitest';
import { createCluster, type SimulatedCluster } from '../../../index.ts';
import {
  CLAIM_TEMPLATES,
  clusterWith,
  namesOf,
  podsIn,
  servers,
  statefulSet,
  told,
} from '../../../testing/workloads.ts';

const DB = { kind: 'StatefulSet', namespace: 'default', name: 'db' };
const NEW = { template: servers('db', 'nginx:1.28') };
const versions = (cluster: SimulatedCluster): string =>
  podsIn(cluster)
    .map(({ spec }) => spec.containers[0]?.image?.slice(-2))
    .join();

function change(cluster: SimulatedCluster, spec: object): SimulatedCluster {
  cluster.apply(statefulSet('db', spec));
  cluster.advance(30_000);
  return cluster;
}

test.each([
  [{ rollingUpdate: { partition: 2 } }, '27,27,28', '27,27,28'],
  [{ type: 'OnDelete' }, '27,27,27', '28,27,27'],
  [{ type: 'RollingUpdate' }, '28,28,28', '28,28,28'],
])('an update with %j, and then db-0 is deleted', (updateStrategy, updated, afterwards) => {
  const cluster = change(change(clusterWith(), { updateStrategy }), { updateStrategy, ...NEW });
  expect(versions(cluster)).toBe(updated);
  cluster.delete({ ...DB, kind: 'Pod', name: 'db-0' });
  cluster.settle();
  expect(versions(cluster)).toBe(afterwards);
});

test.each([
  [false, 1],
  [true, 2],
])('with its gate %s, maxUnavailable 2 takes %i at once', (MaxUnavailableStatefulSet, count) => {
  const cluster = change(createCluster({ workers: 0, addons: false, featureGates: { MaxUnavailableStatefulSet } }), {});
  change(cluster, { template: servers('db', 'nginx:1.161'), updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } });
  expect(told(cluster, 'SuccessfulDelete')).toHaveLength(count);
});

test('in parallel nobody waits, and the way back from a bad template is open', () => {
  const parallel = { podManagementPolicy: 'Parallel', revisionHistoryLimit: 0 };
  const cluster = change(clusterWith(), { ...parallel, template: servers('db', 'nginx:1.161') });
  expect(versions(cluster)).toBe('61,61,61');
  expect(versions(change(cluster, parallel))).toBe('27,27,27');
  expect(namesOf(cluster, 'ControllerRevision')).toHaveLength(1);
});

test('minReadySeconds holds the next pod back', () => {
  expect(namesOf(change(clusterWith(), { minReadySeconds: 20 }), 'Pod')).toEqual(['db-0', 'db-1']);
});

test.each([
  [{}, 2, 2],
  [{ whenScaled: 'Delete' }, 1, 1],
  [{ whenDeleted: 'Delete' }, 2, 0],
])('claims with the policy %j', (persistentVolumeClaimRetentionPolicy, scaled, deleted) => {
  const spec = { volumeClaimTemplates: CLAIM_TEMPLATES, persistentVolumeClaimRetentionPolicy };
  const cluster = change(change(createCluster({ workers: 0 }), { ...spec, replicas: 2 }), { ...spec, replicas: 1 });
  expect(namesOf(cluster, 'PersistentVolumeClaim')).toHaveLength(scaled);
  cluster.delete(DB);
  cluster.advance(10_000);
  expect(namesOf(cluster, 'PersistentVolumeClaim')).toHaveLength(deleted);
});

test('made anew over its orphans, it adopts them and their revision, and a budget counts them', () => {
  const cluster = change(clusterWith(), {});
  cluster.delete(DB, { propagationPolicy: 'Orphan' });
  cluster.settle();
  change(cluster, {}).run('kubectl create pdb db --selector app=db --max-unavailable 1');
  cluster.settle();
  expect(told(cluster, 'SuccessfulDelete')).toEqual([]);
  expect(cluster.get('PodDisruptionBudget', 'default', 'db')).toMatchObject({
    status: { expectedPods: 3, disruptionsAllowed: 1 },
  });
});
