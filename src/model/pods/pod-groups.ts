import type { Pod } from '../api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../api/object.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { type PodLook, podState } from './pod-status.ts';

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
  readonly #members = new Map<string, Map<PodLook, Map<string, Pod>>>();
  readonly #lists = new Map<string, readonly Pod[]>();
  readonly #changed = new Set<string>();

  constructor(by: PodGrouping) {
    this.#groupOf = GROUP_OF[by];
  }

  put(key: string, old: Pod | undefined, pod: Pod | null): void {
    if (old !== undefined) this.#alike(old).delete(key);
    if (pod !== null) this.#alike(pod).set(key, pod);
  }

  /** The pods of its group that look as it does. They are about to change. */
  #alike(pod: Pod): Map<string, Pod> {
    const group = this.#groupOf(pod);
    const { look } = podState(pod);
    const byLook = this.#members.get(group) ?? new Map<PodLook, Map<string, Pod>>();
    const alike = byLook.get(look) ?? new Map<string, Pod>();
    this.#members.set(group, byLook.set(look, alike));
    this.#changed.add(group);
    return alike;
  }

  get lists(): ReadonlyMap<string, readonly Pod[]> {
    for (const group of this.#changed) {
      const byLook = new Map([...(this.#members.get(group) ?? [])].map(([look, pods]) => [look, [...pods.values()]]));
      const all = ([] as Pod[]).concat(...byLook.values());
      looks.set(all, byLook);
      if (all.length > 0) this.#lists.set(group, all);
      else for (const map of [this.#members, this.#lists]) map.delete(group);
    }
    this.#changed.clear();
    return this.#lists;
  }
}

const looks = new WeakMap<readonly Pod[], ReadonlyMap<PodLook, readonly Pod[]>>();

/** How many of a group's pods look so. */
export const countOf = (group: readonly Pod[], look: PodLook): number => looks.get(group)?.get(look)?.length ?? 0;

/** Of more pods than this that look alike, the others have nothing new to say. */
const SAMPLE = 50;

/** All pods of a small group, and of a large one some of each look. */
export const sampleOf = (group: readonly Pod[]): readonly Pod[] =>
  [...(looks.get(group)?.values() ?? [group])].flatMap((alike) => alike.slice(0, SAMPLE));

/** The groups that the state keeps, or else new ones. */
export const podsBy = (state: ClusterState, by: PodGrouping): ReadonlyMap<string, readonly Pod[]> =>
  state.podsBy?.(by) ?? grouped(state, state.keysOfKind('Pod'), by);

function grouped(state: ClusterState, keys: readonly string[], by: PodGrouping): ReadonlyMap<string, readonly Pod[]> {
  const groups = new PodGroups(by);
  for (const key of keys) groups.put(key, undefined, state.object<Pod>(key) ?? null);
  return groups.lists;
}

/** The pods whose controller this object is. */
export function podsOwnedBy(state: ClusterState, { kind, metadata }: KubernetesObject): readonly Pod[] {
  if (state.podsBy !== undefined)
    return state.podsBy('owner').get(`${kind}/${metadata.namespace}/${metadata.name}/${metadata.uid}`) ?? [];
  const keys = state.ownedBy(metadata.uid ?? '').filter((key) => key.startsWith('Pod/'));
  return [...grouped(state, keys, 'owner').values()][0] ?? [];
}
