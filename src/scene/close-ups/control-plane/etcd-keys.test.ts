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
  for (const object of objectsOf(state, keys))
    expect(`/registry/${etcdKeyOf(state, object)}`).toBe(storageKeyOf(object));
});
