import { checkQualifiedName, checkSubdomain } from '../../../../model/api/names.ts';
import { deepEqual } from '../../share.ts';
import { complain, type Errors, IMMUTABLE, ifGivenOneOf, invalid, required } from '../../validation/field.ts';

// Small checks that the kinds of this folder share.

/** The warning on every write of a kind that nothing in the model acts on; `effect` says what does not happen. */
export const storedOnly =
  (effect: string) =>
  ({ kind }: { readonly kind: string }): string[] => [`Orrery stores this ${kind}, but nothing acts on it: ${effect}`];

export const isRepeated = (all: readonly { name: string }[], index: number): boolean =>
  all.slice(0, index).some(({ name }) => name && name === all[index]?.name);

/** `supported` are separated by spaces. */
export const among = (errors: Errors, field: string, value: string | undefined, supported: string): void =>
  ifGivenOneOf(errors, field, value, supported.split(' '));

export function immutable(errors: Errors, field: string, value: unknown, old: unknown): void {
  if (!deepEqual(value, old)) invalid(errors, field, value ?? null, IMMUTABLE);
}

export function requireName(errors: Errors, field: string, name = '', check = checkSubdomain): void {
  if (name === '') required(errors, field);
  else complain(errors, field, name, check(name));
}

export const requireDriver = (errors: Errors, field: string, name = ''): void =>
  requireName(errors, field, name.toLowerCase(), checkQualifiedName);

/** Calls `check` for each item of a list, with its path. */
export function each<Item>(
  field: string,
  items: readonly Item[] | undefined,
  check: (item: Item, at: string, index: number) => void,
): void {
  for (const [index, item] of (items ?? []).entries()) check(item, `${field}[${index}]`, index);
}
