import { controllerOf } from '../api/object.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { overlay } from '../state/overlay.ts';
import { isSystemKey, keyOf, splitKey } from './keys.ts';

/** It describes images to the model, and is no part of any app. */
const IMAGES = 'ConfigMap/orrery-images';

/**
 * A state that lists only these objects (`Kind` or `Kind/name`), what they own, and the cluster's own. The others can
 * still be looked up by name, so that no view reports them as missing.
 */
export function withOnly(state: ClusterState, wanted: readonly string[] | undefined): ClusterState {
  const isListed = (key: string, depth = 0): boolean => {
    const { kind, namespace, name } = splitKey(key);
    if (`${kind}/${name}` === IMAGES) return false;
    if (wanted === undefined || namespace === '' || isSystemKey(key)) return true;
    if (wanted.includes(kind) || wanted.includes(`${kind}/${name}`)) return true;
    const object = state.object(key);
    const owner = object && controllerOf(object);
    return owner !== undefined && depth < 8 && isListed(keyOf(owner.kind, namespace, owner.name), depth + 1);
  };
  const listed = (keys: readonly string[]): string[] => keys.filter((key) => isListed(key));
  return overlay(state, {
    keysOfKind: (kind) => listed(state.keysOfKind(kind)),
    podsOnNode: (node) => listed(state.podsOnNode(node)),
    unboundPods: () => listed(state.unboundPods()),
  });
}
