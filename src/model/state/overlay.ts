import type { ClusterState } from './cluster-state.ts';

type Lookups = Omit<ClusterState, 'podsBy'>;

/** A state that answers some questions differently. It has no `podsBy`, because that index would know nothing of them. */
export function overlay(state: ClusterState, changes: Partial<Lookups>): ClusterState {
  const { now, etcdRevision, faults, users, registry, marks, captions } = state;
  return {
    now,
    etcdRevision,
    faults,
    users,
    registry,
    marks,
    captions,
    object: (key) => state.object(key),
    kinds: () => state.kinds(),
    keysOfKind: (kind) => state.keysOfKind(kind),
    podsOnNode: (node) => state.podsOnNode(node),
    unboundPods: () => state.unboundPods(),
    slicesOfService: (namespace, service) => state.slicesOfService(namespace, service),
    ownedBy: (uid) => state.ownedBy(uid),
    machine: (name) => state.machine(name),
    machineNames: () => state.machineNames(),
    component: (address) => state.component(address),
    addresses: () => state.addresses(),
    ...changes,
  };
}
