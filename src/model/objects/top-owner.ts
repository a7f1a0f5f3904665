import { controllerOf, type KubernetesObject } from '../api/object.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { keyOf } from './keys.ts';

/** The limit ends a circle of owner references. */
const MOST_OWNERS = 5;

/** The workload or custom resource that controls an object, or else the object itself. A static pod's Node does not count. */
export function topOwnerOf(state: ClusterState, object: KubernetesObject, left = MOST_OWNERS): KubernetesObject {
  const reference = controllerOf(object);
  if (reference === undefined || left === 0 || ['Node', 'Service', 'Pod'].includes(reference.kind)) return object;
  const owner =
    state.object(keyOf(reference.kind, object.metadata.namespace, reference.name)) ??
    state.object(keyOf(reference.kind, '', reference.name));
  return owner?.metadata.uid === reference.uid ? topOwnerOf(state, owner, left - 1) : object;
}
