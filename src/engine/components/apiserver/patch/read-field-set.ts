import { EMPTY_SET, type FieldSet } from './field-set.ts';

/**
 * A set of fields as a client sent it, where absent and null mean nothing; undefined if it is none.
 * Source: sigs.k8s.io/structured-merge-diff/v6/fieldpath/{serialize,serialize-pe}.go
 */
export function readFieldSet(value: unknown): FieldSet | undefined {
  if (value === undefined || value === null) return EMPTY_SET;
  if (typeof value !== 'object' || Array.isArray(value)) return undefined;
  let result = value as Record<string, FieldSet>;
  for (const [element, child] of Object.entries(value)) {
    const read = isElement(element) ? readFieldSet(child) : undefined;
    if (read === undefined) return undefined;
    if (read === child) continue;
    if (result === value) result = { ...value } as Record<string, FieldSet>;
    result[element] = read;
  }
  return result;
}

function isElement(text: string): boolean {
  if (text === '.' || text.startsWith('f:')) return true;
  if (text.startsWith('i:')) return /^-?\d+$/.test(text.slice(2));
  if (!text.startsWith('k:') && !text.startsWith('v:')) return false;
  try {
    const key: unknown = JSON.parse(text.slice(2));
    return text.startsWith('v:') || (typeof key === 'object' && key !== null);
  } catch {
    return false;
  }
}
