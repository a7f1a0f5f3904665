import type { KubernetesObject } from '../api/object.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { overlay } from '../state/overlay.ts';
import { keyIn } from './keys.ts';

/** The state with these objects added, or in the place of those that they would change. */
export function withPreview(state: ClusterState, objects: readonly KubernetesObject[]): ClusterState {
  const added = new Map(objects.map((object) => [keyIn(object), object]));
  const byKind = new Map<string, readonly string[]>();
  for (const kind of new Set(objects.map((object) => object.kind))) {
    const keys = [...added.keys()].filter((key) => key.startsWith(`${kind}/`));
    byKind.set(kind, [...new Set([...state.keysOfKind(kind), ...keys])].sort());
  }
  return overlay(state, {
    object: <T extends KubernetesObject>(key: string) => (added.get(key) as T | undefined) ?? state.object<T>(key),
    kinds: () => [...new Set([...state.kinds(), ...byKind.keys()])],
    keysOfKind: (kind) => byKind.get(kind) ?? state.keysOfKind(kind),
  });
}
