/** What Python does with texts, numbers, lists and dictionaries. */
import {
  asKnownText,
  asNumber,
  asText,
  type Callable,
  called,
  limited,
  memberOf,
  operate,
  Raised,
  type Reading,
  Thing,
  unread,
  type Value,
} from './reading.ts';

/** The right side of `is not None`. */
export const NOT_NONE = new Thing('not None');

export function isTruthy(value: Value): boolean {
  if (value instanceof Thing) unread();
  return value instanceof Map ? value.size > 0 : Array.isArray(value) ? value.length > 0 : Boolean(value);
}

export function str(value: Value | undefined = ''): string {
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  return value === null ? 'None' : typeof value === 'number' ? String(value) : asText(value);
}

export function int(value: Value | undefined): number {
  if (typeof value === 'number') return value;
  if (value === null)
    throw new Raised(
      "TypeError: int() argument must be a string, a bytes-like object or a real number, not 'NoneType'",
    );
  if (!/^\s*[-+]?\d+\s*$/.test(asKnownText(value)))
    throw new Raised(`ValueError: invalid literal for int() with base 10: '${value}'`);
  return Number(value);
}

export function operateInPython(sign: string, a: Value, b: Value, reading: Reading): Value {
  if (sign === 'is') return b === NOT_NONE ? a !== null : b === null ? a === null : unread();
  if (sign === 'in')
    return Array.isArray(b) ? b.some((item) => reading.areEqual(a, item)) : called(memberOf(b, 'get'), [a]) !== null;
  if (sign === '%' && typeof a === 'string') return percentFormatted(a, Array.isArray(b) ? b : [b]);
  if (sign === '+' && typeof a === 'string' && (b === null || typeof b === 'number'))
    throw new Raised(`TypeError: can only concatenate str (not "${b === null ? 'NoneType' : 'int'}") to str`);
  return operate(sign, a, b, reading);
}

export function percentFormatted(format: string, values: readonly Value[]): string {
  const left = [...values];
  const text = format.replace(/%(.?)/gs, (_all, verb: string) => {
    if (verb === '%') return verb;
    if (left.length === 0) unread();
    return verb === 's' ? str(left.shift()) : verb === 'd' ? str(asNumber(left.shift())) : unread();
  });
  return left.length === 0 ? limited(text) : unread();
}

export function itemOf(value: Value, key: Value): Value {
  if (Array.isArray(value)) return value[asNumber(key)] ?? unread();
  const item = called(attributeOf(value, 'get'), [key, NOT_NONE]);
  if (item === NOT_NONE) throw new Raised(`KeyError: '${key}'`);
  return item;
}

export function attributeOf(value: Value, name: string): Value {
  if (value instanceof Map && name === 'get')
    return ([key, usual = null]) => (value.has(asKnownText(key)) ? (value.get(key as string) as Value) : usual);
  if (typeof value !== 'string') return memberOf(value, name);
  return Object.hasOwn(OF_TEXTS, name) ? (OF_TEXTS[name] as (text: string) => Callable)(value) : unread();
}

const OF_TEXTS: Readonly<Record<string, (text: string) => Callable>> = {
  encode: (text) => () => text,
  lower: (text) => () => asKnownText(text).toLowerCase(),
  upper: (text) => () => asKnownText(text).toUpperCase(),
  strip: (text) => (args) => (args.length > 0 ? unread() : text.trim()),
  format: (text) => (args, named) => {
    let next = 0;
    const filled = text.replace(/\{\{|\}\}|\{([^{}]*)\}/g, (all, field?: string) => {
      if (field === undefined) return all.slice(1);
      const value = /^\d*$/.test(field) ? args[field === '' ? next++ : Number(field)] : named[field];
      return value === undefined ? unread() : str(value);
    });
    return limited(filled);
  },
};
