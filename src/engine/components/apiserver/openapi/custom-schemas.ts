import { EMBEDDED, itemsOf, type Schema, valuesOf } from '../../../api/kinds/custom/schema.ts';
import { descriptionOf } from './descriptions.ts';
import { addStruct, referenceTo, type Schemas } from './schemas.ts';

const PRESERVES = 'x-kubernetes-preserve-unknown-fields';

/**
 * The schema of a custom resource as it is published, with the fields that every object has.
 * Source: staging/src/k8s.io/apiextensions-apiserver/pkg/controller/openapi/builder/builder.go
 */
export function publishedSchema(schemas: Schemas, schema: Schema, isV2: boolean): object {
  if (isV2 && schema[PRESERVES]) return { type: 'object' };
  const metadata = referenceTo(addStruct(schemas, 'ObjectMeta'));
  const described = (field: string, type: object): object => ({ ...descriptionOf('', field), ...type });
  const shared = {
    apiVersion: described('apiVersion', { type: 'string' }),
    kind: described('kind', { type: 'string' }),
    metadata: described('metadata', isV2 ? metadata : { allOf: [metadata] }),
  };
  const publish = (given: Schema, isObject = given[EMBEDDED]): Schema => {
    const own = isV2 ? inV2(given) : given;
    const items = itemsOf(own);
    const values = valuesOf(own);
    const fields = Object.entries(own.properties ?? {}).map(([name, field]) => [name, publish(field)]);
    const hasShared = isObject && !(isV2 && given[PRESERVES]);
    return {
      ...own,
      ...((own.properties || hasShared) && { properties: { ...Object.fromEntries(fields), ...(hasShared && shared) } }),
      ...(items && { items: publish(items) }),
      ...(values && { additionalProperties: publish(values) }),
    };
  };
  return publish(schema, true);
}

/** Leaves out what version 2 cannot say, and what would make an old client reject valid objects. Source: openapi/v2/conversion.go there */
function inV2({ allOf: _all, oneOf: _one, anyOf: _any, not: _not, nullable, required, ...schema }: Schema): Schema {
  const { type, items: _items, properties: _properties, ...open } = schema;
  const needed = required?.filter((name) => !schema.properties?.[name]?.nullable);
  const kept =
    nullable || schema[PRESERVES]
      ? { ...open, ...(!nullable && type !== 'object' && type !== 'array' && { type }) }
      : schema;
  return needed?.length ? { ...kept, required: needed } : kept;
}
