import { DOMException } from './events.ts';

export const structuredClone = (value: unknown): unknown => cloned(value, new Map());

function cloned(value: unknown, seen: Map<unknown, unknown>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol')
    throw new DOMException(`${String(value)} could not be cloned.`, 'DataCloneError');
  if (typeof value !== 'object' || value === null) return value;
  if (seen.has(value)) return seen.get(value);
  if (value instanceof Date) return new Date(value);
  if (value instanceof RegExp) return new RegExp(value);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (ArrayBuffer.isView(value))
    return Reflect.construct(Reflect.get(globalThis, Reflect.get(value, Symbol.toStringTag)), [value]);
  if (value instanceof Error) return Object.defineProperty(new Error(value.message), 'stack', { value: value.stack });
  const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? [] : {};
  seen.set(value, copy);
  if (copy instanceof Map)
    for (const [key, one] of value as typeof copy) copy.set(cloned(key, seen), cloned(one, seen));
  else if (copy instanceof Set) for (const one of value as typeof copy) copy.add(cloned(one, seen));
  else for (const [key, one] of Object.entries(value)) Reflect.set(copy, key, cloned(one, seen));
  return copy;
}
