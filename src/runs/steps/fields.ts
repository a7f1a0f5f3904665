/** The `where` of a condition: paths into an object, and tests of what is found there. */

import { parseImageReference } from '../../engine/cluster.ts';
import { compareQuantities, parseQuantity } from '../../model/api/quantity.ts';
import type { FieldTest, Range, Scalar, Where } from '../../model/steps/conditions.ts';
import { containsAll } from '../../model/steps/printed-lines.ts';

export function isWithin(value: number, range: Range = '1..'): boolean {
  if (typeof range === 'number') return value === range;
  const [least, most = least] = range.split('..');
  return value >= Number(least) && (most === '' || value <= Number(most));
}

/** The first field at a path. */
export const fieldAt = (object: unknown, path: string): unknown => valuesAt(object, path.split('.'))[0];

/** The labels or the selector at a path, each as `key=value`. */
export const pairsAt = (object: unknown, path: string): string[] =>
  Object.entries(fieldAt(object, path) ?? {}).map((pair) => pair.join('='));

/** An item of a list is named by its place, its type, name or key, or by `*` for any. A name may contain dots. */
export function valuesAt(value: unknown, names: readonly string[]): unknown[] {
  if (value === undefined || value === null) return [];
  if (names.length === 0) return [value];
  if (names[0] === '*') return Object.values(value).flatMap((item) => valuesAt(item, names.slice(1)));
  return names.flatMap((_, i) =>
    childrenOf(value, names.slice(0, i + 1).join('.')).flatMap((child) => valuesAt(child, names.slice(i + 1))),
  );
}

function childrenOf(value: object, name: string): unknown[] {
  if (Array.isArray(value) && !/^\d+$/.test(name))
    return value.filter((item) => [item?.type, item?.name, item?.key].includes(name));
  return Object.hasOwn(value, name) ? [(value as Record<string, unknown>)[name]] : [];
}

export function hasFields(object: unknown, where: Where = {}): boolean {
  return Object.entries(where).every(([path, wanted]) => {
    const values = valuesAt(object, path.split('.'));
    const equals = equalityAt(path);
    if (typeof wanted === 'object') return passes(values, wanted, equals);
    if (wanted === '*') return values.length > 0;
    // YAML reads the `True` of a condition as a boolean, so case is ignored.
    return (values.length > 0 ? values : ['']).some(
      (value) => equals(value, wanted) || String(value).toLowerCase() === String(wanted).toLowerCase(),
    );
  });
}

/** Only here is 500m the same as 0.5: elsewhere 1.10 and 1.1 are different tags. */
const QUANTITY_PATH = /(^|\.)(cpu|memory|storage|ephemeral-storage|sizeLimit)$/;

function equalityAt(path: string): typeof isSameText {
  if (QUANTITY_PATH.test(path)) return isSameQuantity;
  return /(^|\.)image$/.test(path) ? isSameImage : isSameText;
}

const isSameText = (value: unknown, wanted: Scalar): boolean => String(value) === String(wanted);
const isSameQuantity = (value: unknown, wanted: Scalar): boolean => compared(value, wanted) === 0;

/** `nginx` is `docker.io/library/nginx:latest`. */
function isSameImage(value: unknown, wanted: Scalar): boolean {
  const one = parseImageReference(String(value));
  const other = parseImageReference(String(wanted));
  return one.ok && other.ok ? one.name === other.name : isSameText(value, wanted);
}

/** NaN, which fails every comparison, unless both are numbers or quantities. */
function compared(value: unknown, bound: Scalar): number {
  const a = String(value);
  const b = String(bound);
  return [a, b].some((text) => typeof parseQuantity(text) === 'string') ? Number.NaN : compareQuantities(a, b);
}

function passes(values: readonly unknown[], test: FieldTest, equals: typeof isSameText): boolean {
  const { not, exists, length, ...ofOne } = test;
  if (not !== undefined && values.some((value) => equals(value, not))) return false;
  if (exists !== undefined && exists !== values.length > 0) return false;
  if (
    length !== undefined &&
    !(values.length > 0 ? values : [[]]).some((value) => isWithin(Object.keys(value as object).length, length))
  )
    return false;
  return Object.keys(ofOne).length === 0 || values.some((value) => passesOne(value, ofOne, equals));
}

function passesOne(value: unknown, test: FieldTest, equals: typeof isSameText): boolean {
  const { is, oneOf, atLeast, atMost, above, below, contains, has } = test;
  return (
    (is === undefined || equals(value, is)) &&
    (oneOf === undefined || oneOf.some((one) => equals(value, one))) &&
    (atLeast === undefined || compared(value, atLeast) >= 0) &&
    (atMost === undefined || compared(value, atMost) <= 0) &&
    (above === undefined || compared(value, above) > 0) &&
    (below === undefined || compared(value, below) < 0) &&
    (contains === undefined || isContainedIn(value, contains)) &&
    (has === undefined || [value].flat().some((item) => hasFields(item, has)))
  );
}

function isContainedIn(value: unknown, wanted: NonNullable<FieldTest['contains']>): boolean {
  if (typeof value !== 'object') return containsAll(String(value), wanted);
  const items = Array.isArray(value) ? value.map(String) : Object.keys(value as object);
  return [wanted].flat().every((item) => items.includes(String(item)));
}
