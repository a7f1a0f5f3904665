/** The values that mutations evaluate to. Source: staging/src/k8s.io/apiserver/pkg/cel/mutation/dynamic/objects.go */
import { entriesOf, INITIALIZED, plain } from '../../../../api/kinds/cel/values.ts';

/** A mutation has failed, and its policy's `failurePolicy` decides about the request. */
export class MutationError extends Error {}

/** Undefined for a value that no initializer has made. */
export const typeNameOf = (value: unknown): string | undefined => INITIALIZED.get(value as object);

/** Throws unless each initializer inside this one is named after the path to it. */
export function checkTypeNames(root: unknown): void {
  const mismatches = (value: unknown, path: string): string[] => {
    if (Array.isArray(value)) return value.flatMap((item) => mismatches(item, path));
    const name = typeNameOf(value);
    const inner = (entriesOf(value) ?? []).flatMap(([key, field]) => mismatches(field, name ? `${path}.${key}` : path));
    if (name === undefined || name === path) return inner;
    return [
      `unexpected type name "${name}", expected "${path}", which matches field name path from root Object type`,
      ...inner,
    ];
  };
  const name = typeNameOf(root);
  const found = name ? mismatches(root, name) : [];
  if (found.length > 0) throw new MutationError(`type mismatch: ${found.join('\n')}`);
}

export function jsonOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(jsonOf);
  const entries = entriesOf(value);
  if (entries) return Object.fromEntries(entries.map(([key, field]) => [String(key), jsonOf(field)]));
  if (typeof plain(value) === 'bigint') return Number(plain(value));
  if (typeof value !== 'object' || value === null) return value;
  throw new MutationError('Orrery cannot write this type of value into an object: convert it with string()');
}
