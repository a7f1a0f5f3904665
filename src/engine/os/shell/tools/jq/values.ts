/** What jq refuses, or a program raises. `try` catches it. */
export class JqError extends Error {}

export type Path = readonly unknown[];

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> => typeOf(value) === 'object';
export const isTrue = (value: unknown): boolean => value !== null && value !== false;
export const typeOf = (value: unknown): string =>
  value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
export const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

export function fail(message: string): never {
  throw new JqError(message);
}

/** A value as error messages name it. */
export function named(value: unknown): string {
  const text = JSON.stringify(value);
  return `${typeOf(value)} (${text.length > 14 ? `${text.slice(0, 11)}...` : text})`;
}

export function entriesOf(value: unknown): (readonly [string | number, unknown])[] {
  if (Array.isArray(value)) return [...value.entries()];
  return isObject(value) ? Object.entries(value) : fail(`Cannot iterate over ${named(value)}`);
}

export const itemsOf = (value: unknown): unknown[] => entriesOf(value).map(([, item]) => item);

export function index(value: unknown, key: unknown): unknown {
  if (value === null) return null;
  if (Array.isArray(value) && typeof key === 'number') return value.at(key) ?? null;
  if (isObject(value) && typeof key === 'string') return Object.hasOwn(value, key) ? value[key] : null;
  return fail(`Cannot index ${typeOf(value)} with ${typeof key === 'string' ? `string "${key}"` : typeOf(key)}`);
}

const LONGEST_LIST = 1_000_000;

/** A copy with another value at a path; `undefined` removes what is there. */
export function withValue(whole: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  const old = index(whole, key);
  if (value === undefined && (whole === null || (old === null && rest.length > 0))) return whole;
  const inner = withValue(old, rest, value);
  if (typeof key !== 'number')
    return Object.fromEntries(
      Object.entries({ ...(whole as object), [key as string]: inner }).filter(([, one]) => one !== undefined),
    );
  const list = (whole ?? []) as readonly unknown[];
  const at = key < 0 ? list.length + key : key;
  if (at < 0 || at > LONGEST_LIST) fail('Array index is out of bounds');
  if (inner === undefined) return list.toSpliced(at, 1);
  return Array.from({ length: Math.max(list.length, at + 1) }, (_, i) => (i === at ? inner : (list[i] ?? null)));
}

const ORDER = ['null', 'boolean', 'number', 'string', 'array', 'object'];

/** jq's order of all values. */
export function compare(a: unknown, b: unknown): number {
  if (typeOf(a) !== typeOf(b)) return ORDER.indexOf(typeOf(a)) - ORDER.indexOf(typeOf(b));
  if (isObject(a) && isObject(b)) return compare(Object.entries(a).sort(compare), Object.entries(b).sort(compare));
  if (!Array.isArray(a) || !Array.isArray(b)) return a === b ? 0 : (a as string) < (b as string) ? -1 : 1;
  for (let i = 0; i < a.length && i < b.length; i++) {
    const order = compare(a[i], b[i]);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

export function add(a: unknown, b: unknown): unknown {
  if (a === null || b === null) return a ?? b;
  if (Array.isArray(a) && Array.isArray(b)) return a.length > LONGEST_LIST ? fail('Array is too long') : a.concat(b);
  if (isObject(a) && isObject(b)) return { ...a, ...b };
  return typeof a === 'string' && typeof b === 'string' ? a + b : calculate(a, b, 'added', (x, y) => x + y);
}

function calculate(a: unknown, b: unknown, done: string, how: (a: number, b: number) => number): number {
  const result = typeof a === 'number' && typeof b === 'number' ? how(a, b) : Number.NaN;
  return Number.isFinite(result) ? result : fail(`${named(a)} and ${named(b)} cannot be ${done}`);
}

function merged(a: unknown, b: unknown): unknown {
  if (!isObject(a) || !isObject(b)) return b;
  return { ...a, ...Object.fromEntries(Object.entries(b).map(([key, value]) => [key, merged(a[key], value)])) };
}

export const OPERATORS: Readonly<Record<string, (a: unknown, b: unknown) => unknown>> = {
  '+': add,
  '-': (a, b) =>
    Array.isArray(a) && Array.isArray(b)
      ? a.filter((one) => b.every((other) => compare(one, other) !== 0))
      : calculate(a, b, 'subtracted', (x, y) => x - y),
  '*': (a, b) => (isObject(a) && isObject(b) ? merged(a, b) : calculate(a, b, 'multiplied', (x, y) => x * y)),
  '/': (a, b) =>
    typeof a === 'string' && typeof b === 'string' ? a.split(b) : calculate(a, b, 'divided', (x, y) => x / y),
  '%': (a, b) => calculate(a, b, 'divided', (x, y) => x % y),
  '==': (a, b) => compare(a, b) === 0,
  '!=': (a, b) => compare(a, b) !== 0,
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(a, b) > 0,
  '>=': (a, b) => compare(a, b) >= 0,
};
