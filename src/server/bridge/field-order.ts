import { withSortedKeys } from '../../engine/api/json.ts';
import type { ObjectMeta } from '../../model/api/generated/types.ts';

/** Many objects share a set of fields, and each is sent many times. */
const sorted = new WeakMap<object, object>();

function inOrder<Fields extends object>(fields: Fields): Fields {
  if (!sorted.has(fields)) sorted.set(fields, withSortedKeys(fields));
  return sorted.get(fields) as Fields;
}

/**
 * An object, a list or a watch event with the keys of each `fieldsV1` sorted. Go's clients keep these as raw bytes, so two
 * reads of an object are equal for them only if the keys come in the order in which Go itself writes them.
 */
export function withOrderedFields(body: unknown): unknown {
  if (typeof body !== 'object' || body === null) return body;
  const { metadata, items, object } = body as { metadata?: ObjectMeta; items?: unknown; object?: unknown };
  if (Array.isArray(metadata?.managedFields)) {
    const managedFields = metadata.managedFields.map((entry) =>
      entry.fieldsV1 ? { ...entry, fieldsV1: inOrder(entry.fieldsV1) } : entry,
    );
    return { ...body, metadata: { ...metadata, managedFields } };
  }
  if (Array.isArray(items)) return { ...body, items: items.map(withOrderedFields) };
  return object ? { ...body, object: withOrderedFields(object) } : body;
}
