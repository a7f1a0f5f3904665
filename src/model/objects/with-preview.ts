import type { KubernetesObject } from '../api/object.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { keyIn } from './keys.ts';

/** The state with these objects added, or in the place of those that they would change. */
export function withPreview(state: ClusterState, objects: readonly KubernetesObject[]): ClusterState {
  const added = new Map(objects.map((object) => [keyIn(object), object]));
  const byKind = new Map<string, readonly string[]>();
  for (const kind of new Set(objects.map((object) => object.kind))) {
    const keys = [...added.keys()].filter((key) => key.startsWith(`${kind}/`));
    byKind.set(kind, [...new Set([...state.keysOfKind(kind), ...keys])].sort());
  }
  const { now, etcdRevision, faults, users, marks, captions } = state;
  return {
    now,
    etcdRevision,
    faults,
    users,
    marks,
    captions,
    object: <T extends KubernetesObject>(key: string) => (added.get(key) as T | undefined) ?? state.object<T>(key),
    kinds: () => [...new Set([...state.kinds(), ...byKind.keys()])],
    keysOfKind: (kind) => byKind.get(kind) ?? state.keysOfKind(kind),
    podsOnNode: (node) => state.podsOnNode(node),
    unboundPods: () => state.unboundPods(),
    slicesOfService: (namespace, service) => state.slicesOfService(namespace, service),
    ownedBy: (uid) => state.ownedBy(uid),
    machine: (name) => state.machine(name),
    machineNames: () => state.machineNames(),
    component: (address) => state.component(address),
    addresses: () => state.addresses(),
  };
}
