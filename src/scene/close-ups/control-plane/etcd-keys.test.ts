import { expect, it } from 'vitest';
import { storageKeyOf } from '../../../engine/api/kinds/index.ts';
import { createCluster } from '../../../engine/index.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { manifestsOf, watch } from '../../../testing/scenes/clusters.ts';
import { etcdKeyOf } from './etcd-keys.ts';

it('names the keys that etcd really has', () => {
  const { cluster, state } = watch(createCluster({ seed: 1 }));
  cluster.apply(manifestsOf({ name: 'web', replicas: 3 }));
  cluster.advance(10_000);
  const keys = state.kinds().flatMap((kind) => state.keysOfKind(kind));
  const objects = objectsOf(state, keys);
  expect(objects.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['Node', 'Service', 'Deployment', 'Pod']));
  for (const object of objects) expect(`/registry/${etcdKeyOf(state, object)}`).toBe(storageKeyOf(object));
});
