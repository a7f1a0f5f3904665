import type { KubernetesObject } from '../../../model/api/object.ts';
import type { FieldReaders } from './kind.ts';

/** Readers of plain fields, such as `spec.nodeName`. */
export function selectable(...names: string[]): FieldReaders<KubernetesObject> {
  return Object.fromEntries(names.map((name) => [name, fieldAt(...name.split('.'))]));
}

/** The reader of the field at the end of these names. */
export function fieldAt(...path: string[]): (object: KubernetesObject) => unknown {
  return (object) => {
    let value: unknown = object;
    for (const name of path) value = (value as Record<string, unknown> | undefined)?.[name];
    return value;
  };
}
