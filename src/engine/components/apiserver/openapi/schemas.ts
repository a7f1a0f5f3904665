import { kindsServedBy } from '../../../api/kinds/index.ts';
import { perVersion } from '../../../api/per-version.ts';
import { type FieldSchema, hasSchema, schemaOf, type TypeSchema } from '../../../api/schema.ts';
import { descriptionOf } from './descriptions.ts';

/** Schemas by their long names, as a document has them. */
export type Schemas = Record<string, object>;

const MACHINERY = 'io.k8s.apimachinery.pkg';
const META = `${MACHINERY}.apis.meta.v1`;
const TIME = { type: 'string', format: 'date-time' };
const PACKAGES: Readonly<Record<string, string>> = {
  apiextensions: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions',
  apiregistration: 'io.k8s.kube-aggregator.pkg.apis.apiregistration',
};

/** Each scalar, and the name of those that are a schema of their own. */
const SCALARS: Readonly<Record<string, readonly [schema: object, name?: string]>> = {
  string: [{ type: 'string' }],
  int32: [{ type: 'integer', format: 'int32' }],
  int64: [{ type: 'integer', format: 'int64' }],
  double: [{ type: 'number', format: 'double' }],
  boolean: [{ type: 'boolean' }],
  bytes: [{ type: 'string', format: 'byte' }],
  json: [{ type: 'object' }],
  time: [TIME, `${META}.Time`],
  microTime: [TIME, `${META}.MicroTime`],
  quantity: [{ oneOf: [{ type: 'string' }, { type: 'number' }] }, `${MACHINERY}.api.resource.Quantity`],
  intOrString: [
    { format: 'int-or-string', oneOf: [{ type: 'integer' }, { type: 'string' }] },
    `${MACHINERY}.util.intstr.IntOrString`,
  ],
};

/** Structs that have another name here, because two packages use theirs (scripts/generate/generate-api.mjs). */
const REAL_NAMES: Readonly<Record<string, string>> = {
  AutoscalerV1: 'HorizontalPodAutoscaler',
  ContainerResourceClaim: 'ResourceClaim',
  EventsEvent: 'Event',
  EventsEventSeries: 'EventSeries',
  FlowSubject: 'Subject',
};

/** A struct belongs to the first package that uses it: the shared one, the core group, then the others. */
const packagesIn = perVersion((release) => {
  const packages = new Map<string, string>([['GroupResource', META]]);
  const claim = (type: TypeSchema, owner: string): void => {
    if ('item' in type) claim(type.item, owner);
    if (type.kind !== 'struct' || packages.has(type.struct) || !hasSchema(type.struct, release)) return;
    packages.set(type.struct, owner);
    for (const field of schemaOf(type.struct, release).fields.values()) claim(field.type, owner);
  };
  for (const shared of ['ObjectMeta', 'LabelSelector', 'Condition']) claim({ kind: 'struct', struct: shared }, META);
  for (const { kind, struct = kind, group, version } of kindsServedBy(release)) {
    const name = group.split('.')[0] || 'core';
    claim({ kind: 'struct', struct }, `${PACKAGES[name] ?? `io.k8s.api.${name}`}.${version}`);
  }
  return packages;
});

/** How one schema names another. */
export const referenceTo = (name: string): object => ({ $ref: `#/components/schemas/${name}` });

/** Adds a struct and all that it is made of, and gives its long name. Source: pkg/generated/openapi */
export function addStruct(schemas: Schemas, struct: string, release?: string): string {
  const name = `${packagesIn(release).get(struct)}.${REAL_NAMES[struct] ?? struct}`;
  if (name in schemas) return name;
  const { fields, isAtomic } = schemaOf(struct, release);
  const required = [...fields.values()].filter((field) => field.required).map((field) => field.name);
  const properties: Schemas = {};
  schemas[name] = {
    ...descriptionOf(struct),
    type: 'object',
    ...(required.length > 0 && { required }),
    properties,
    ...(isAtomic && { 'x-kubernetes-map-type': 'atomic' }),
  };
  for (const field of fields.values())
    properties[field.name] = {
      ...descriptionOf(struct, field.name),
      ...typeOf(schemas, field.type, release),
      ...marksOf(field),
    };
  return name;
}

function typeOf(schemas: Schemas, type: TypeSchema, release: string | undefined): object {
  if (type.kind === 'struct') return { allOf: [referenceTo(addStruct(schemas, type.struct, release))] };
  if (type.kind === 'list') return { type: 'array', items: typeOf(schemas, type.item, release) };
  if (type.kind === 'map') return { type: 'object', additionalProperties: typeOf(schemas, type.item, release) };
  const [schema = {}, name] = SCALARS[type.kind] ?? [];
  if (name === undefined) return schema;
  schemas[name] = schema;
  return { allOf: [referenceTo(name)] };
}

/** What patches and server-side apply need to know of a field. */
function marksOf(field: FieldSchema): object {
  const { type, listKeys, mergeKey } = field;
  const strategy = [mergeKey !== undefined && 'merge', field.retainKeys && 'retainKeys', field.replace && 'replace']
    .filter(Boolean)
    .join();
  return {
    ...(field.enum && { enum: field.enum }),
    ...(field.default !== undefined && { default: type.kind === 'string' ? field.default : JSON.parse(field.default) }),
    ...(type.kind === 'list' && { 'x-kubernetes-list-type': listKeys ? 'map' : field.isSet ? 'set' : 'atomic' }),
    ...(listKeys && { 'x-kubernetes-list-map-keys': listKeys }),
    ...(field.isAtomic && { 'x-kubernetes-map-type': 'atomic' }),
    ...(mergeKey && { 'x-kubernetes-patch-merge-key': mergeKey }),
    ...(strategy && { 'x-kubernetes-patch-strategy': strategy }),
  };
}
