/** The tools with which short forms are spelled out. */
import { isFields } from '../model/api/unvalidated.ts';

export const listed = (value: unknown): unknown[] => (Array.isArray(value) ? value : [value]);

export type Speller = (value: unknown, path: string) => unknown;

/** The same fields, with those that are there changed by their spellers. */
export function each(value: unknown, path: string, spellers: Readonly<Record<string, Speller>>): unknown {
  if (!isFields(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      key,
      inner !== null && Object.hasOwn(spellers, key) ? spellers[key]?.(inner, `${path}[${key}]`) : inner,
    ]),
  );
}
