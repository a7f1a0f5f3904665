import { joinPatches } from './join-patches.ts';
import { diffMaps } from './patch-diff.ts';
import { type JsonMap, patchTypeOf } from './patch-type.ts';

/**
 * The strategic merge patch of `kubectl apply`: what the user's new text (`modified`) sets otherwise than the live object
 * has it, and what it no longer names although the last applied text did. Undefined when nothing is to be done.
 * Source: staging/src/k8s.io/apimachinery/pkg/util/strategicpatch/patch.go (CreateThreeWayMergePatch)
 */
export function threeWayPatch(kind: string, last: JsonMap, modified: JsonMap, live: JsonMap): JsonMap | undefined {
  const type = patchTypeOf(kind);
  const patch = joinPatches(
    diffMaps(last, modified, type, 'deletions'),
    diffMaps(live, modified, type, 'changes'),
    type,
  );
  return Object.keys(patch).length > 0 ? patch : undefined;
}
