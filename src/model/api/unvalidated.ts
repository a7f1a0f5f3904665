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

/** Every set of fields in a value, at any depth, including the value itself. */
export function nestedFieldsOf(value: unknown): Fields[] {
  if (Array.isArray(value)) return value.flatMap(nestedFieldsOf);
  return isFields(value) ? [value, ...Object.values(value).flatMap(nestedFieldsOf)] : [];
}

/** Whether an object was read from a cluster. Only an API server sets these fields. */
export const isDumped = ({ metadata }: KubernetesObject): boolean => Boolean(metadata.uid || metadata.resourceVersion);

export function remove(from: Fields, ...names: readonly string[]): void {
  for (const name of names) delete from[name];
}
