/**
 * Changing objects that nobody may change: each of these gives back the very same reference where nothing
 * differs, so that `===` tells what was touched.
 */

/**
 * A copy with more fields. Not by a spread: in V8 up to 11 every object that gets new fields on top of one has a hidden
 * class of its own, which makes this and all later reading of it several times slower.
 */
export function extended<Value extends object, More extends object>(value: Value, more: More): Value & More {
  return Object.assign({}, value, more);
}

/** A copy that may get more fields. */
export const copyOf = <Value extends object>(value: Value): Value => Object.assign({}, value);

/** A copy without a field; `delete` would turn it into a dictionary. */
export function without<Value extends object>(value: Value, field: string): Value {
  const out: Record<string, unknown> = {};
  for (const name in value) if (name !== field) out[name] = value[name];
  return out as Value;
}

/** The object with the defaults of the fields it lacks. */
export function fill<Value extends object>(value: Value, defaults: Partial<Value>): Value {
  let out: Value | undefined;
  for (const key in defaults) {
    if (value[key] !== undefined || defaults[key] === undefined) continue;
    out ??= copyOf(value);
    out[key] = defaults[key] as Value[typeof key];
  }
  return out ?? value;
}

/** The object with one field set; `undefined` removes the field. */
export function put<Value extends object, Key extends keyof Value>(value: Value, key: Key, field: Value[Key]): Value {
  if (value[key] === field) return value;
  if (field === undefined) return without(value, key as string);
  const out = copyOf(value);
  out[key] = field;
  return out;
}

/**
 * Like `list.map`. Once V8 has optimized its caller, that returns another kind of array than before, and all code that
 * reads the result has to be compiled again.
 */
export function mapped<Item, Result>(list: readonly Item[], map: (item: Item, index: number) => Result): Result[] {
  const out: unknown[] = list.slice();
  for (let index = 0; index < out.length; index++) out[index] = map(list[index] as Item, index);
  return out as Result[];
}

/** The list with every item mapped. */
export function mapShared<Item>(list: Item[], map: (item: Item, index: number) => Item): Item[] {
  let out: Item[] | undefined;
  for (let index = 0; index < list.length; index++) {
    const item = list[index] as Item;
    const result = map(item, index);
    if (result === item) continue;
    out ??= list.slice();
    out[index] = result;
  }
  return out ?? list;
}

/** The object with one present field mapped. */
export function mapField<Value extends object, Key extends keyof Value>(
  value: Value,
  key: Key,
  map: (field: NonNullable<Value[Key]>) => Value[Key],
): Value {
  const field = value[key];
  return field === undefined || field === null ? value : put(value, key, map(field as NonNullable<Value[Key]>));
}

/** Whether two JSON values say the same; shared parts are not looked at. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false;
    for (let index = 0; index < a.length; index++) if (!deepEqual(a[index], b[index])) return false;
    return true;
  }
  if (Array.isArray(b)) return false;
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  let count = 0;
  for (const key in left) {
    if (left[key] === undefined) continue;
    if (!deepEqual(left[key], right[key])) return false;
    count++;
  }
  for (const key in right) if (right[key] !== undefined) count--;
  return count === 0;
}

/** Whether two objects agree in these fields. */
export function agreeIn<Value extends object>(names: readonly (keyof Value)[], a: Value, b: Value): boolean {
  for (const name of names) if (a[name] !== b[name] && !deepEqual(a[name], b[name])) return false;
  return true;
}

/**
 * Makes a function that returns the last value which it was given under a key in place of an equal one, so that replicas
 * share what they have in common. Equal values must have their fields in the same order.
 */
export function sharingEqual<Value>(): (key: string, value: Value) => Value {
  const last = new Map<string, Value>();
  return (key, value) => {
    const known = last.get(key);
    if (known !== undefined && deepEqual(known, value)) return known;
    if (last.size >= MAX_SHARED) last.clear();
    last.set(key, value);
    return value;
  };
}

const MAX_SHARED = 256;

/** Makes a pure function of up to two values return its last result when it is given the same ones again. */
export function lastResultOf<A, B, Result>(compute: (a: A, b: B) => Result): (a: A, b: B) => Result {
  let last: { a: A; b: B; result: Result } | undefined;
  return (a, b) => {
    if (last === undefined || last.a !== a || last.b !== b) last = { a, b, result: compute(a, b) };
    return last.result;
  };
}

/** Joins the parts of a text that is kept for long. `+` and templates make a tree of them, which is several times as large. */
export const joined = (...parts: string[]): string => parts.join('');
