import type { JSONSchemaProps } from '../../../../model/api/generated/types.ts';
import { isFields } from '../../../../model/api/unvalidated.ts';
import { FieldReader } from '../../field-reader.ts';
import { mapField, mapShared, without } from '../../share.ts';

export type Schema = JSONSchemaProps;
export type Fields = Readonly<Record<string, unknown>>;

/** What every object has, whatever its schema says. */
export const META: readonly string[] = ['apiVersion', 'kind', 'metadata'];
export const KEEPS_UNKNOWN = 'x-kubernetes-preserve-unknown-fields';
export const INT_OR_STRING = 'x-kubernetes-int-or-string';
export const EMBEDDED = 'x-kubernetes-embedded-resource';
export const LIST_TYPE = 'x-kubernetes-list-type';
export const LIST_KEYS = 'x-kubernetes-list-map-keys';
export const RULES = 'x-kubernetes-validations';
export const JUNCTORS = ['allOf', 'anyOf', 'oneOf'] as const;

export const itemsOf = ({ items }: Schema): Schema | undefined => (isFields(items) ? items : undefined);
export const valuesOf = ({ additionalProperties: values }: Schema): Schema | undefined =>
  isFields(values) ? values : undefined;

/** A field of a value that may be no object at all; never what every object inherits. */
export function fieldOf(value: unknown, name: string): unknown {
  return isFields(value) && Object.hasOwn(value, name) ? value[name] : undefined;
}

/** The schema of one field of an object or a map. */
export function propertyOf(schema: Schema, name: string): Schema | undefined {
  return (fieldOf(schema.properties, name) as Schema | undefined) ?? valuesOf(schema);
}

/** What stands at a path such as `.spec.replicas`. */
export function valueAt(object: unknown, path: string): unknown {
  return path.split('.').slice(1).reduce(fieldOf, object);
}

/** `spec.size`, or `spec` at the root. */
export const below = (at: string, name: string): string => (at === '' ? name : `${at}.${name}`);

/** The fields that tell an item of a keyed list from the others. */
export function keysOfItem(list: Schema, item: unknown): Fields {
  return Object.fromEntries((list[LIST_KEYS] ?? []).map((key) => [key, fieldOf(item, key)]));
}

/** A schema with its nested ones decoded too: the API's own types know `items` and `additionalProperties` only as any JSON. */
export function decoded(schema: Schema): Schema {
  let out = mapField(schema, 'properties', (properties) =>
    Object.fromEntries(Object.entries(properties).map(([name, inner]) => [name, decoded(inner)])),
  );
  for (const junctor of JUNCTORS) out = mapField(out, junctor, (list) => mapShared(list, decoded));
  for (const field of ['items', 'additionalProperties'] as const)
    out = mapField(out, field, (inner) => (isFields(inner) ? decoded(readSchema(inner)) : inner));
  return mapField(out, 'not', decoded);
}

function readSchema(value: Fields): Schema {
  return without(
    without(new FieldReader().readRoot(value, '', 'JSONSchemaProps', undefined), 'kind'),
    'apiVersion',
  ) as Schema;
}
