import { type Field, type FieldType, fieldTypeOf, ORDER } from '../../patch/field-type.ts';
import { fieldOf, itemsOf, KEEPS_UNKNOWN, LIST_KEYS, LIST_TYPE, propertyOf, type Schema, valuesOf } from './schema.ts';

const WHOLE: FieldType = { shape: 'scalar', atomic: true, deep: false };
/** Without a schema, maps merge by key and all else is owned as a whole. */
const ANYTHING: FieldType = {
  shape: 'map',
  atomic: false,
  deep: true,
  get element() {
    return ANYTHING;
  },
};

/** How server-side apply merges the objects of a schema. Source: k8s.io/kube-openapi/pkg/schemaconv/openapi.go */
export function fieldTypeOfSchema(root: Schema): FieldType {
  const type = objectType(root);
  return {
    ...type,
    atomic: false,
    field: (name) => (name === 'metadata' ? named(name, fieldTypeOf('ObjectMeta')) : type.field?.(name)),
  };
}

function named(name: string, type: FieldType): Field {
  return { type, element: `f:${name}`, order: ORDER + name, always: false, merge: false, replace: false };
}

function typeOf(schema: Schema): FieldType {
  const items = itemsOf(schema);
  if (items === undefined) return schema.type === 'object' || schema[KEEPS_UNKNOWN] ? objectType(schema) : WHOLE;
  const keys = schema[LIST_KEYS]?.toSorted().map((name) => ({ name, default: propertyOf(items, name)?.default }));
  return {
    shape: 'list',
    atomic: (schema[LIST_TYPE] ?? 'atomic') === 'atomic',
    deep: true,
    element: keys ? typeOf(items) : WHOLE,
    keys,
  };
}

function objectType(schema: Schema): FieldType {
  const values = valuesOf(schema);
  const others = schema[KEEPS_UNKNOWN] ? ANYTHING : undefined;
  return {
    shape: 'struct',
    atomic: schema['x-kubernetes-map-type'] === 'atomic',
    deep: true,
    element: values ? typeOf(values) : others,
    field(name) {
      const inner = fieldOf(schema.properties, name) as Schema | undefined;
      return inner && named(name, typeOf(inner));
    },
  };
}
