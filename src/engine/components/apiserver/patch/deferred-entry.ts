/**
 * An entry of managedFields whose `fieldsV1` is worked out when it is first read. To everything that reads, copies or
 * serializes it, it is a plain object like any other entry.
 */
import type { ManagedFieldsEntry } from '../../../../model/api/generated/types.ts';
import type { FieldSet } from './field-set.ts';

/** A class, so that immer does not freeze it. */
class Deferred {
  constructor(
    public fields: FieldSet | (() => FieldSet),
    readonly writes: number,
  ) {}
}

const DEFERRED = Symbol('deferred fields');
type Entry = ManagedFieldsEntry & { readonly [DEFERRED]?: Deferred };

/** All entries share one getter, so that they have one hidden class. */
const FIELDS = {
  enumerable: true,
  get(this: Entry): FieldSet {
    const deferred = this[DEFERRED] as Deferred;
    if (typeof deferred.fields === 'function') deferred.fields = deferred.fields();
    return deferred.fields;
  },
};

/** How many writes an entry stands for that nobody has worked out yet. */
export function deferredWrites(entry: Entry | undefined): number {
  const deferred = entry?.[DEFERRED];
  return typeof deferred?.fields === 'function' ? deferred.writes : 0;
}

export function deferredEntry(
  { manager, operation, time, subresource }: ManagedFieldsEntry,
  apiVersion: string,
  fields: () => FieldSet,
  writes = 1,
): ManagedFieldsEntry {
  const entry: ManagedFieldsEntry = { manager, operation, apiVersion, time, fieldsType: 'FieldsV1' };
  Object.defineProperty(entry, 'fieldsV1', FIELDS);
  if (subresource !== undefined) entry.subresource = subresource;
  return Object.defineProperty(entry, DEFERRED, { value: new Deferred(fields, writes) });
}
