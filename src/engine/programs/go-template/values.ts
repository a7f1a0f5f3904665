import { spendWork } from '../../../model/work.ts';
/**
 * Go's values as a template sees them. A `bigint` is an int and a `number` a float64. `null` is a nil interface, whose
 * fields are an error, and `undefined` is no value at all, whose fields are no value either.
 */
export type Dict = Record<string, unknown>;

/**
 * A function with its parameters, one letter each: `s`tring, `i`nt, `f`loat64, `b`ool, `m`ap or `a`ny. A `*` at the end
 * repeats the last one.
 */
// biome-ignore lint/suspicious/noExplicitAny: the arguments are checked against the letters before the call
export type GoFunction = readonly [parameters: string, call: (...args: any[]) => unknown];
export type GoFunctions = Readonly<Record<string, GoFunction>>;

/** What a function has against its arguments. */
export class CallError extends Error {}

interface StructParts {
  readonly fields?: Dict;
  readonly methods?: GoFunctions;
  /** What its `String` method returns. */
  readonly text?: string;
  /** The map or slice that it is, for a named type such as Helm's files. */
  readonly underlying?: Dict | readonly unknown[];
  /** What it is in JSON, where that is neither its fields nor what underlies it. */
  readonly json?: unknown;
}

/** A value of a named type: a struct, or a map or slice with methods. */
export class Struct {
  constructor(
    readonly type: string,
    readonly parts: StructParts,
  ) {}
}

export const isNil = (value: unknown): value is null | undefined => value === null || value === undefined;

export const isDict = (value: unknown): value is Dict =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Struct);

export const underlying = (value: unknown): unknown =>
  value instanceof Struct ? (value.parts.underlying ?? value) : value;

export const getKey = (dict: Dict, key: string): unknown => (Object.hasOwn(dict, key) ? dict[key] : undefined);

export function setKey(dict: Dict, key: string, value: unknown): void {
  if (key !== '__proto__') dict[key] = value ?? null;
  else Object.defineProperty(dict, key, { value: value ?? null, enumerable: true, writable: true, configurable: true });
}

export const sortedKeys = (dict: Dict): string[] => Object.keys(dict).sort();

export function typeOf(value: unknown): string {
  if (isNil(value)) return '<nil>';
  if (value instanceof Struct) return value.type;
  if (Array.isArray(value)) return '[]interface {}';
  return isDict(value) ? 'map[string]interface {}' : kindOf(value);
}

export function kindOf(given: unknown): string {
  const value = underlying(given);
  if (isNil(value)) return 'invalid';
  if (typeof value === 'object') return Array.isArray(value) ? 'slice' : isDict(value) ? 'map' : 'struct';
  if (typeof value === 'string') return 'string';
  return typeof value === 'boolean' ? 'bool' : typeof value === 'bigint' ? 'int64' : 'float64';
}

export function isTrue(given: unknown): boolean {
  const value = underlying(given);
  if (Array.isArray(value)) return value.length > 0;
  if (!isDict(value)) return Boolean(value);
  for (const _key in value) return true;
  return false;
}

const MAX_DEPTH = 200;
const MAX_NODES = 1_000_000;
let walked = 0;

/** How many values have been printed, copied or compared so far, which counts as a template's work. */
export const valuesWalked = (): number => walked;

/** For a function whose work is more than the size of its arguments suggests. */
export function countWork(steps: number): void {
  walked += steps;
}

/** Returns a check for each step of one walk over a value, which may contain itself or share its parts many times. */
export function walkGuard(): (depth: number) => void {
  let nodes = 0;
  return (depth) => {
    walked++;
    spendWork('template');
    if (depth > MAX_DEPTH) throw new CallError(`the value contains itself, or is nested more than ${MAX_DEPTH} deep`);
    if (++nodes > MAX_NODES) throw new CallError(`the value has more than ${MAX_NODES} parts`);
  };
}

/** A deep copy of maps and lists, in which `leaf` replaces everything else. */
export function mapLeaves<Value>(root: Value, leaf: (value: unknown) => unknown = (value) => value): Value {
  const check = walkGuard();
  const copy = (value: unknown, depth: number): unknown => {
    check(depth);
    if (Array.isArray(value)) return value.map((item) => copy(item, depth + 1));
    if (!isDict(value)) return leaf(value);
    const result: Dict = {};
    for (const key of Object.keys(value))
      if (value[key] !== undefined) setKey(result, key, copy(value[key], depth + 1));
    return result;
  };
  return copy(root, 0) as Value;
}

/** JSON in which whole numbers are ints, as Kubernetes' clients decode it. */
export const withInts = <Value>(json: Value): Value =>
  mapLeaves(json, (value) => (Number.isInteger(value) ? BigInt(value as number) : value));

/** A value as plain JSON. */
export const asJson = <Value>(root: Value): Value =>
  mapLeaves(root, (value) => {
    if (!(value instanceof Struct)) return typeof value === 'bigint' ? Number(value) : (value ?? null);
    const { json, underlying: inner, fields } = value.parts;
    return asJson(json ?? inner ?? fields ?? {});
  });

export function isDeepEqual(left: unknown, right: unknown): boolean {
  if (typeof left !== 'object' || typeof right !== 'object') return (left ?? null) === (right ?? null);
  const check = walkGuard();
  const equal = (a: unknown, b: unknown, depth: number): boolean => {
    check(depth);
    if ((a ?? null) === (b ?? null)) return true;
    if (Array.isArray(a))
      return Array.isArray(b) && a.length === b.length && a.every((item, i) => equal(item, b[i], depth + 1));
    if (!isDict(a) || !isDict(b) || Object.keys(a).length !== Object.keys(b).length) return false;
    return Object.keys(a).every((key) => Object.hasOwn(b, key) && equal(a[key], b[key], depth + 1));
  };
  return equal(left, right, 0);
}

/** The longest text or list that a template may build. */
export const MAX_TEXT = 16_000_000;

export function checkLength(length: number, most = MAX_TEXT): void {
  if (length > most) throw new CallError(`the result would be longer than ${most}, which is the limit of this model`);
}
