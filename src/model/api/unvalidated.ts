import type { KubernetesObject } from './object.ts';

/** Nothing has validated the objects of a text, so their fields are read by path and may have any type. */
export type Fields = Record<string, unknown>;

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const valueAt = (value: unknown, ...path: readonly string[]): unknown =>
  path.reduce((inner, name) => (isFields(inner) ? inner[name] : undefined), value);

export function fieldsAt(value: unknown, ...path: readonly string[]): Fields {
  const found = valueAt(value, ...path);
  return isFields(found) ? found : {};
}

export function listAt(value: unknown, ...path: readonly string[]): Fields[] {
  const found = valueAt(value, ...path);
  return Array.isArray(found) ? found.filter(isFields) : [];
}

/** Every string in a value, at any depth. The names of fields are not among them. */
export function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** The names of all fields in a value and all that has no fields, in the order in which they are written. */
export function scalarsIn(value: unknown): unknown[] {
  if (typeof value !== 'object' || value === null) return [value];
  return (Array.isArray(value) ? value : Object.entries(value)).flatMap(scalarsIn);
}

/** A copy of plain data, in which every text has been changed. The names of fields stay. */
export function mapTexts<T>(value: T, change: (text: string) => string): T {
  if (typeof value === 'string') return change(value) as T;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => mapTexts(item, change)) as T;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapTexts(item, change)])) as T;
}

/** Every set of fields in a value, at any depth, including the value itself. */
export function nestedFieldsOf(value: unknown): Fields[] {
  if (Array.isArray(value)) return value.flatMap(nestedFieldsOf);
  return isFields(value) ? [value, ...Object.values(value).flatMap(nestedFieldsOf)] : [];
}

/** The values of all fields of this name, at any depth. */
export const valuesOfField = (value: unknown, name: string): unknown[] =>
  nestedFieldsOf(value).flatMap((fields) => (Object.hasOwn(fields, name) ? [fields[name]] : []));

/** Whether an object was read from a cluster. Only an API server sets these fields. */
export const isDumped = ({ metadata }: KubernetesObject): boolean => Boolean(metadata.uid || metadata.resourceVersion);

export function remove(from: Fields, ...names: readonly string[]): void {
  for (const name of names) delete from[name];
}
