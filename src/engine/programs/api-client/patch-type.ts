import { hasSchema, schemaOf, type TypeSchema } from '../../api/schema.ts';

export type Json = unknown;
export type JsonMap = Readonly<Record<string, Json>>;

/** The text cannot be compared with the live object: kubectl gives up before it asks the server. */
export class PatchError extends Error {}

/** How a strategic merge patch treats a field. */
export interface PatchField {
  /** Of its value or, for a list, of the list's items. */
  readonly type: PatchType;
  /** Lists are merged by it, '' for lists of scalars; undefined: the list is replaced. */
  readonly mergeKey?: string;
  readonly retainKeys: boolean;
  readonly replace: boolean;
}

/** What a strategic merge patch knows of an object. */
export interface PatchType {
  field(name: string): PatchField;
}

/** Objects without a schema, and maps: everything below is merged by name, and lists are replaced. */
const PLAIN: PatchType = { field: () => ({ type: PLAIN, retainKeys: false, replace: false }) };

/** The type of a kind's objects, or of a struct inside it. */
export function patchTypeOf(struct: string): PatchType {
  if (!hasSchema(struct)) return PLAIN;
  const { fields } = schemaOf(struct);
  return {
    field(name) {
      const schema = fields.get(name);
      if (schema === undefined) return PLAIN.field(name);
      const { mergeKey, retainKeys, replace } = schema;
      return { type: typeOf(schema.type), retainKeys, replace, ...(mergeKey !== undefined && { mergeKey }) };
    },
  };
}

function typeOf(type: TypeSchema): PatchType {
  if (type.kind === 'list') return typeOf(type.item);
  return type.kind === 'struct' ? patchTypeOf(type.struct) : PLAIN;
}
