import { isFields } from '../../../model/api/unvalidated.ts';
import { orderProblem } from '../../api/patch-order.ts';
import { type Json, type JsonMap, PatchError, type PatchType } from './patch-type.ts';

const ORDER = '$setElementOrder/';

/**
 * One patch that does what two do: first `deletions`, then `changes`, which has the last word.
 * Source: staging/src/k8s.io/apimachinery/pkg/util/strategicpatch/patch.go (mergeMap, as CreateThreeWayMergePatch calls it)
 */
export function joinPatches(deletions: JsonMap, changes: JsonMap, type: PatchType): JsonMap {
  const joined: Record<string, Json> = { ...deletions };
  for (const name of Object.keys(changes)) {
    const first = deletions[name];
    const second = changes[name];
    const field = type.field(name);
    const order = changes[ORDER + name];
    const problem = Array.isArray(second) && Array.isArray(order) && orderProblem(second, order, field.mergeKey);
    if (problem) throw new PatchError(problem);
    if (isFields(first) && isFields(second) && !field.replace) joined[name] = joinPatches(first, second, field.type);
    else if (Array.isArray(first) && Array.isArray(second) && field.mergeKey) {
      joined[name] = joinItems(first, second, (order ?? second) as readonly JsonMap[], field.mergeKey, field.type);
    } else joined[name] = second;
  }
  return joined;
}

/** Items in the order of the text, then what is to be deleted. */
function joinItems(
  deletions: readonly JsonMap[],
  changes: readonly JsonMap[],
  order: readonly JsonMap[],
  mergeKey: string,
  type: PatchType,
): JsonMap[] {
  const joined = [...deletions];
  for (const item of changes) {
    const at = joined.findIndex((other) => other[mergeKey] === item[mergeKey]);
    if (at < 0) joined.push(item);
    else joined[at] = joinPatches(joined[at] as JsonMap, item, type);
  }
  const place = (item: JsonMap): number => {
    const at = order.findIndex((other) => other[mergeKey] === item[mergeKey]);
    return item.$patch !== undefined || at < 0 ? order.length : at;
  };
  return joined.sort((a, b) => place(a) - place(b));
}
