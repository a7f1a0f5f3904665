import { isFields } from '../../../model/api/unvalidated.ts';
import { goValue } from '../../api/go-value.ts';
import { deepEqual } from '../../api/share.ts';
import { type Json, type JsonMap, PatchError, type PatchType } from './patch-type.ts';

/** Which half of a difference is asked for: what the text sets, or what it no longer names. */
export type Half = 'changes' | 'deletions';

/**
 * A strategic merge patch with one half of what turns `before` into `after`, with the directives that keep lists in the
 * order of the text (`$setElementOrder`) and clear what a union's other member left behind (`$retainKeys`).
 * Source: staging/src/k8s.io/apimachinery/pkg/util/strategicpatch/patch.go (diffMaps)
 */
export function diffMaps(before: JsonMap, after: JsonMap, type: PatchType, half: Half, retainKeys = false): JsonMap {
  const patch: Record<string, Json> = {};
  for (const name of Object.keys(after)) {
    const old = before[name];
    const wanted = after[name];
    if (isFields(old) && isFields(wanted)) diffMap(patch, name, old, wanted, type, half);
    else if (Array.isArray(old) && Array.isArray(wanted)) diffList(patch, name, old, wanted, type, half);
    else if (half === 'changes' && !(name in before && deepEqual(old, wanted))) patch[name] = wanted;
  }
  if (half === 'deletions') for (const name of Object.keys(before)) if (!(name in after)) patch[name] = null;
  if (!retainKeys) return patch;
  const kept = Object.keys(after).filter((name) => after[name] !== null);
  const clears = Object.keys(before).some((name) => before[name] !== null && !(name in after));
  if (kept.length > 0 && (Object.keys(patch).length > 0 || clears)) patch.$retainKeys = kept.sort();
  return patch;
}

function diffMap(
  patch: Record<string, Json>,
  name: string,
  before: JsonMap,
  after: JsonMap,
  type: PatchType,
  half: Half,
): void {
  const field = type.field(name);
  if (field.replace) {
    if (half === 'changes') patch[name] = after;
    return;
  }
  const change = diffMaps(before, after, field.type, half, field.retainKeys);
  if (Object.keys(change).length > 0) patch[name] = change;
}

function diffList(
  patch: Record<string, Json>,
  name: string,
  before: readonly Json[],
  after: readonly Json[],
  type: PatchType,
  half: Half,
): void {
  const field = type.field(name);
  if (field.mergeKey === undefined) {
    if (half === 'changes' && !deepEqual(before, after)) patch[name] = after;
    return;
  }
  if (before.length === 0) {
    if (half === 'changes' && after.length > 0) patch[name] = after;
    return;
  }
  if ([...before, ...after].every(isFields)) {
    const items = diffItems(
      before as JsonMap[],
      after as JsonMap[],
      field.mergeKey,
      field.type,
      half,
      field.retainKeys,
    );
    if (items.length > 0) patch[name] = items;
    const moved = half === 'changes' && !sameOrder(before as JsonMap[], after as JsonMap[], field.mergeKey);
    if (items.length === 0 && !moved) return;
    const { mergeKey } = field;
    if (after.length > 0) {
      patch[`$setElementOrder/${name}`] = (after as JsonMap[]).map((item) => ({ [mergeKey]: item[mergeKey] }));
    }
    return;
  }
  if ([...before, ...after].some((item) => typeof item !== typeof before[0])) {
    throw new PatchError(`list element types are not identical: ${JSON.stringify([before, after])}`);
  }
  const added = half === 'changes' ? after.filter((item) => !before.includes(item)) : [];
  const gone = half === 'deletions' ? [...new Set(before.filter((item) => !after.includes(item)))] : [];
  if (added.length > 0) patch[name] = added;
  if (gone.length > 0) patch[`$deleteFromPrimitiveList/${name}`] = gone.sort();
  // Upstream has sorted the live list by now, so a text in another order is a change each time.
  const changed = half === 'changes' ? !deepEqual([...before].sort(), after) : gone.length > 0;
  if (changed && after.length > 0) patch[`$setElementOrder/${name}`] = after;
}

/** Items of two lists side by side, each list sorted by the key; of several with one key each meets one of the other's. */
function diffItems(
  before: readonly JsonMap[],
  after: readonly JsonMap[],
  mergeKey: string,
  type: PatchType,
  half: Half,
  retainKeys: boolean,
): Json[] {
  const left = sortedByKey(before, mergeKey);
  const right = sortedByKey(after, mergeKey);
  const changed: JsonMap[] = [];
  const gone: JsonMap[] = [];
  for (let l = 0, r = 0; l < left.length || r < right.length; ) {
    const old = left[l];
    const wanted = right[r];
    if (old !== undefined && (wanted === undefined || keyText(old, mergeKey) < keyText(wanted, mergeKey))) {
      if (half === 'deletions') gone.push({ [mergeKey]: old[mergeKey], $patch: 'delete' });
      l++;
    } else if (wanted !== undefined && (old === undefined || keyText(old, mergeKey) > keyText(wanted, mergeKey))) {
      if (half === 'changes') changed.push(wanted);
      r++;
    } else if (old !== undefined && wanted !== undefined) {
      const change = diffMaps(old, wanted, type, half, retainKeys);
      if (Object.keys(change).length > 0) changed.push({ ...change, [mergeKey]: wanted[mergeKey] });
      l++;
      r++;
    }
  }
  const places = new Map([...after].reverse().map((item, i) => [item[mergeKey], -i]));
  const place = (item: JsonMap): number => places.get(item[mergeKey]) ?? 0;
  return [...changed.sort((a, b) => place(a) - place(b)), ...gone];
}

/** Upstream's sort puts those with the same key the other way round, which shows in what meets what. */
function sortedByKey(list: readonly JsonMap[], mergeKey: string): JsonMap[] {
  const order = (a: JsonMap, b: JsonMap): number => {
    const left = keyText(a, mergeKey);
    const right = keyText(b, mergeKey);
    return left < right ? -1 : left > right ? 1 : 0;
  };
  return [...list].reverse().sort(order);
}

function keyText(item: JsonMap, mergeKey: string): string {
  const key = item[mergeKey];
  if (key !== undefined) return String(key);
  throw new PatchError(`map: ${goValue(item)} does not contain declared merge key: ${mergeKey}`);
}

const sameOrder = (before: readonly JsonMap[], after: readonly JsonMap[], mergeKey: string): boolean =>
  before.length === after.length && before.every((item, i) => item[mergeKey] === after[i]?.[mergeKey]);
