/**
 * The fields of a request that often differ without mattering, such as the client's port or a proxy's `x-request-id`.
 * The layer calls `__host('reads', name)` when the app reads one. A known answer holds for any value of a field that
 * the app has neither read nor kept.
 */
import type { NodeInput } from '../protocol.ts';

/** By name: `client`, `address` for the client without its port, and `header NAME`. */
export type Fields = Readonly<Record<string, string>>;

export function fieldsOf(input: NodeInput): Fields {
  if (input.is !== 'request') return {};
  const fields: Record<string, string> = { client: input.client, address: input.client.replace(/:.*/, '') };
  for (const [name, value] of Object.entries(input.headers)) fields[`header ${name}`] = value;
  return fields;
}

/** All of an input but its fields. */
export const keyOf = (input: NodeInput): string =>
  JSON.stringify(input.is === 'request' ? { ...input, client: '', headers: Object.keys(input.headers) } : input);

/** `kept` has the values that are still in the process's memory. */
export const fieldsThatMatter = (fields: Fields, read: ReadonlySet<string>, kept: ReadonlySet<string>): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name, value]) => read.has(name) || kept.has(value)));

export const agreeWith = (some: Fields, all: Fields): boolean =>
  Object.keys(some).every((name) => some[name] === all[name]);
