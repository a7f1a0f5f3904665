/** CEL's values as the library holds them, and the operators that it leaves to us. */
import { Optional } from '@marcbachmann/cel-js';
import { Duration, UnsignedInt } from '@marcbachmann/cel-js/evaluator';

/** The library's timestamp. One is only ever made from a given time, and read in UTC. */
export const Timestamp = Date;
export type Timestamp = InstanceType<typeof Timestamp>;

/** An error that a real server gives too. */
export class CelError extends Error {}

export function fail(message: string): never {
  throw new CelError(message);
}

/** A value of one of Kubernetes' own types, such as a quantity. Two of a type are equal if their `key`s are. */
export class Opaque {
  constructor(
    readonly text: string,
    readonly key = text,
  ) {}
}

/** The lists whose schema makes them a set or a map, with what identifies an item. Their order does not count. */
export const UNORDERED = new WeakMap<object, (item: unknown) => unknown>();

/** The maps that initializers have made, with the name of their type, such as `Object.spec`. */
export const INITIALIZED = new WeakMap<object, string>();

type Fields = Readonly<Record<string, unknown>>;
const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

export function entriesOf(value: unknown): [key: unknown, value: unknown][] | undefined {
  if (value instanceof Map) return [...value];
  return isFields(value) ? Object.entries(value) : undefined;
}

/** What JavaScript's own operators can compare. */
export const plain = (value: unknown): number =>
  (value instanceof UnsignedInt || value instanceof Duration || value instanceof Timestamp
    ? value.valueOf()
    : value instanceof Uint8Array
      ? String.fromCharCode(...value)
      : value) as number;

export const compare = (a: unknown, b: unknown): number => Number(plain(a) > plain(b)) - Number(plain(a) < plain(b));

const isNumber = (value: unknown): boolean =>
  typeof value === 'bigint' || typeof value === 'number' || value instanceof UnsignedInt;

export function isEqual(a: unknown, b: unknown): boolean {
  if (isNumber(a) && isNumber(b)) return plain(a) <= plain(b) && plain(a) >= plain(b);
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null || a === b) return a === b;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => (UNORDERED.has(a) ? includes(b, item) : isEqual(item, b[i])));
  if (a instanceof Optional && b instanceof Optional)
    return a.hasValue() === b.hasValue() && (!a.hasValue() || isEqual(a.value(), b.value()));
  const own = entriesOf(a);
  const other = entriesOf(b);
  if (own && other) return own.length === other.length && own.every(([key, value]) => isEqual(value, find(b, key)));
  if (a instanceof Uint8Array) return b instanceof Uint8Array && plain(a) === plain(b);
  if (a.constructor !== b.constructor) return false;
  return a instanceof Opaque ? a.key === (b as Opaque).key : plain(a) === plain(b);
}

export const includes = (list: readonly unknown[], item: unknown): boolean => list.some((one) => isEqual(one, item));

export const noOverload = (): never => fail('no such overload');

/** A field, the value of a key or an item; undefined if there is none. */
export function find(owner: unknown, key: unknown): unknown {
  if (Array.isArray(owner)) return isNumber(key) ? owner[Number(plain(key))] : noOverload();
  if (owner instanceof Map) return owner.get(key) ?? [...owner].find(([one]) => isEqual(one, key))?.[1];
  if (isFields(owner)) return typeof key === 'string' && Object.hasOwn(owner, key) ? owner[key] : undefined;
  return owner instanceof Opaque ? (owner as unknown as Fields)[String(key)] : undefined;
}

export function select(owner: unknown, key: unknown): unknown {
  if (owner instanceof Optional) return selectIfThere(owner, key);
  const found = find(owner, key);
  if (found !== undefined) return found;
  return fail(Array.isArray(owner) ? `index out of bounds: ${key}` : `no such key: ${key}`);
}

export function selectIfThere(owner: unknown, key: unknown): Optional {
  if (owner instanceof Optional) return owner.hasValue() ? selectIfThere(owner.value(), key) : owner;
  const found = find(owner, key);
  return found === undefined ? Optional.none() : Optional.of(found);
}

/** To a set only what it lacks is added, and in a keyed list the right side replaces the items with its keys. */
export function concatenate(left: readonly unknown[], right: readonly unknown[]): unknown[] {
  const keyOf = UNORDERED.get(left);
  if (keyOf === undefined) return [...left, ...right];
  const all = [...left];
  for (const item of right) {
    const at = all.findIndex((one) => isEqual(keyOf(one), keyOf(item)));
    all[at < 0 ? all.length : at] = item;
  }
  UNORDERED.set(all, keyOf);
  return all;
}

export function mapOf(entries: Iterable<readonly [unknown, unknown]>): Map<unknown, unknown> {
  const map = new Map<unknown, unknown>();
  for (const [key, value] of entries) {
    if (map.has(key)) fail(`insert failed: key ${key} already exists`);
    map.set(key, value);
  }
  return map;
}

/** Functions by their signatures, in which a single capital stands for any type, `C` for an ordered one and `N` for one with sums. */
export type Library = Readonly<Record<string, (...values: never[]) => unknown>>;
