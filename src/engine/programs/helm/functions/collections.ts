import { refuse } from '../../go-template/builtins.ts';
import { sprint } from '../../go-template/format.ts';
import {
  checkLength,
  type Dict,
  type GoFunctions,
  getKey,
  isDeepEqual,
  isDict,
  isNil,
  isTrue,
  kindOf,
  mapLeaves,
  setKey,
  sortedKeys,
  typeOf,
  underlying,
  walkGuard,
} from '../../go-template/values.ts';

export const MAX_ITEMS = 1_000_000;

/** Sprig's functions on lists, dicts and types. Source: github.com/Masterminds/sprig (list.go, dict.go, defaults.go) */
export const COLLECTIONS: GoFunctions = {
  default: ['aa*', (fallback, value) => (isTrue(value) ? value : fallback)],
  empty: ['a', (value) => !isTrue(value)],
  coalesce: ['a*', (...values) => values.find(isTrue)],
  all: ['a*', (...values) => values.every(isTrue)],
  any: ['a*', (...values) => values.some(isTrue)],
  ternary: ['aab', (yes, no, condition) => (condition ? yes : no)],
  deepCopy: [
    'a',
    (value) => (isNil(value) ? refuse('reflect: call of reflect.Value.Type on zero Value') : mapLeaves(value)),
  ],
  deepEqual: ['aa', isDeepEqual],
  typeOf: ['a', typeOf],
  kindOf: ['a', kindOf],
  typeIs: ['sa', (name, value) => isCalled(name, typeOf(value))],
  typeIsLike: ['sa', (name, value) => isCalled(name, typeOf(value).replace('*', ''))],
  kindIs: ['sa', (name, value) => isCalled(name, kindOf(value))],

  list: ['a*', (...items) => items.map((item) => item ?? null)],
  append: ['aa', (list, item) => [...listOf(list, 'push'), item ?? null]],
  prepend: ['aa', (list, item) => [item ?? null, ...listOf(list, 'prepend')]],
  first: ['a', (list) => listOf(list, 'find first')[0]],
  last: ['a', (list) => listOf(list, 'find last').at(-1)],
  rest: ['a', (list) => listOf(list, 'find rest').slice(1)],
  initial: ['a', (list) => listOf(list, 'find initial').slice(0, -1)],
  reverse: ['a', (list) => listOf(list, 'find reverse').toReversed()],
  compact: ['a', (list) => listOf(list, 'compact').filter(isTrue)],
  uniq: ['a', (list) => unique(listOf(list, 'find uniq'))],
  without: ['aa*', (list, ...unwanted) => listOf(list, 'find without').filter((item) => !has(item, unwanted))],
  has: ['aa', (item, list) => !isNil(list) && has(item, listOf(list, 'find has'))],
  slice: ['aa*', slice],
  concat: ['a*', concat],
  chunk: ['ia', (size, list) => chunks(Number(size), listOf(list, 'chunk'))],

  dict: ['a*', dict],
  get: ['ms', (map, key) => (Object.hasOwn(map, key) ? map[key] : '')],
  set: ['msa', set],
  unset: ['ms', (map, key) => Reflect.deleteProperty(map, key) && map],
  hasKey: ['ms', Object.hasOwn],
  pluck: ['sm*', (key, ...maps) => maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key])],
  keys: ['m*', (...maps) => maps.flatMap(sortedKeys)],
  values: ['m', (map) => sortedKeys(map).map((key) => map[key])],
  pick: ['ms*', (map, ...keys) => Object.fromEntries(Object.entries(map).filter(([key]) => keys.includes(key)))],
  omit: ['ms*', (map, ...keys) => Object.fromEntries(Object.entries(map).filter(([key]) => !keys.includes(key)))],
  merge: ['mm*', (target, ...sources) => sources.reduce((to, from) => merge(to, from, false), target)],
  mergeOverwrite: ['mm*', (target, ...sources) => sources.reduce((to, from) => merge(to, from, true), target)],
  dig: ['a*', dig],
};

/** The model has one type for Go's `int` and `int64`. */
const isCalled = (wanted: string, name: string): boolean => wanted === name || (wanted === 'int' && name === 'int64');

function listOf(given: unknown, action: string): readonly unknown[] {
  const value = underlying(given);
  if (isNil(value)) refuse('runtime error: invalid memory address or nil pointer dereference');
  return Array.isArray(value) ? value : refuse(`Cannot ${action} on type ${kindOf(value)}`);
}

const has = (wanted: unknown, list: readonly unknown[]): boolean => list.some((item) => isDeepEqual(item, wanted));

function unique(list: readonly unknown[]): unknown[] {
  const seen = new Set<unknown>();
  return list.filter((item) => {
    const key = typeof item === 'object' ? `\0${sprint(item)}` : item;
    return !seen.has(key) && seen.add(key);
  });
}

function slice(list: unknown, from = 0n, to?: bigint): unknown {
  if (!Array.isArray(list)) refuse(`list should be type of slice or array but ${kindOf(list)}`);
  const start = Number(from);
  const end = Number(to ?? list.length);
  if (list.length === 0) return undefined;
  if (start < 0 || start > end || end > list.length) refuse('reflect.Value.Slice: slice index out of bounds');
  return list.slice(start, end);
}

function concat(...given: readonly unknown[]): unknown[] {
  const lists = given.map((list) => listOf(list, 'concat'));
  checkLength(
    lists.reduce((sum, list) => sum + list.length, 0),
    MAX_ITEMS,
  );
  return lists.flat();
}

function chunks(size: number, list: readonly unknown[]): unknown[] {
  if (size < 1) refuse('runtime error: makeslice: len out of range');
  return Array.from({ length: Math.ceil(list.length / size) }, (_, i) => list.slice(i * size, (i + 1) * size));
}

function set(map: Dict, key: string, value: unknown): Dict {
  setKey(map, key, value);
  return map;
}

function dict(...pairs: readonly unknown[]): Dict {
  const map: Dict = {};
  for (let i = 0; i < pairs.length; i += 2) setKey(map, sprint(pairs[i]), i + 1 < pairs.length ? pairs[i + 1] : '');
  return map;
}

/** Changes `target`. Without `overwrites` only what is empty there is replaced, which includes `false` and 0. Source: dario.cat/mergo */
function merge(target: Dict, source: Dict, overwrites: boolean, check = walkGuard(), depth = 0): Dict {
  for (const [key, value] of Object.entries(source)) {
    check(depth);
    const old = getKey(target, key);
    if (old === value) continue;
    if (isDict(old) && isDict(value)) merge(old, value, overwrites, check, depth + 1);
    else if (overwrites || (value !== null && !isTrue(old))) setKey(target, key, value);
  }
  return target;
}

function dig(...args: readonly unknown[]): unknown {
  if (args.length < 3) refuse('dig needs at least three arguments');
  let value = args.at(-1);
  for (const key of args.slice(0, -2)) {
    if (!isDict(value))
      refuse(
        `interface conversion: interface {} is ${isNil(value) ? 'nil' : typeOf(value)}, not map[string]interface {}`,
      );
    if (!Object.hasOwn(value, sprint(key))) return args.at(-2);
    value = value[sprint(key)];
  }
  return value;
}
