import type { Pod } from './api/generated/types.ts';
import { controllerOf, type KubernetesObject } from './api/object.ts';
import { type ClusterState, objectsOf } from './cluster-state.ts';

export type PodGrouping = 'node' | 'owner';

const GROUP_OF: Readonly<Record<PodGrouping, (pod: Pod) => string>> = {
  node: (pod) => pod.spec?.nodeName ?? '',
  owner: (pod) => {
    const owner = controllerOf(pod);
    return owner === undefined ? '' : `${owner.kind}/${pod.metadata.namespace}/${owner.name}/${owner.uid}`;
  },
};

/**
 * Pods by their node or their controller; those that have none are under ''. A group's array stays the same until one of
 * its pods changes, so what is worked out from it can be cached, and a view need not visit 20,000 pods to draw a change.
 */
export class PodGroups {
  readonly #groupOf: (pod: Pod) => string;
  readonly #members = new Map<string, Map<string, Pod>>();
  readonly #lists = new Map<string, readonly Pod[]>();
  readonly #changed = new Set<string>();

  constructor(by: PodGrouping) {
    this.#groupOf = GROUP_OF[by];
  }

  put(key: string, old: Pod | undefined, pod: Pod | null): void {
    const [before, after] = [old && this.#groupOf(old), pod ? this.#groupOf(pod) : undefined];
    if (before !== undefined && before !== after) {
      this.#members.get(before)?.delete(key);
      this.#changed.add(before);
    }
    if (pod === null || after === undefined) return;
    this.#members.set(after, (this.#members.get(after) ?? new Map()).set(key, pod));
    this.#changed.add(after);
  }

  get lists(): ReadonlyMap<string, readonly Pod[]> {
    for (const group of this.#changed) {
      const members = this.#members.get(group);
      if (members?.size) this.#lists.set(group, [...members.values()]);
      else for (const map of [this.#members, this.#lists]) map.delete(group);
    }
    this.#changed.clear();
    return this.#lists;
  }
}

/** The groups that the state keeps, or else new ones. */
export function podsBy(state: ClusterState, by: PodGrouping): ReadonlyMap<string, readonly Pod[]> {
  if (state.podsBy !== undefined) return state.podsBy(by);
  const groups = new PodGroups(by);
  for (const [i, pod] of objectsOf<Pod>(state, state.keysOfKind('Pod')).entries()) groups.put(`${i}`, undefined, pod);
  return groups.lists;
}

/** The pods whose controller this object is. */
export function podsOwnedBy(state: ClusterState, { kind, metadata }: KubernetesObject): readonly Pod[] {
  return podsBy(state, 'owner').get(`${kind}/${metadata.namespace}/${metadata.name}/${metadata.uid}`) ?? [];
}
