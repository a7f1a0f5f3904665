import type { KubernetesObject } from '../api/object.ts';
import { type ClusterState, objectsOf } from '../state/cluster-state.ts';
import { keyOf } from './keys.ts';

/** A cluster's objects, as both the engine and the page can offer them. */
export interface ObjectStore {
  /** The namespace of a cluster-scoped object is the empty string. */
  get(kind: string, namespace: string, name: string): KubernetesObject | undefined;
  list(kind: string, namespace?: string): readonly KubernetesObject[];
}

export function storeOf(state: ClusterState): ObjectStore {
  return {
    get: (kind, namespace, name) => state.object(keyOf(kind, namespace, name)),
    list(kind, namespace) {
      const keys = state.keysOfKind(kind);
      const prefix = keyOf(kind, namespace, '');
      return objectsOf(state, namespace === undefined ? keys : keys.filter((key) => key.startsWith(prefix)));
    },
  };
}
