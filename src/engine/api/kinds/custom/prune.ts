import { isFields } from '../../../../model/api/unvalidated.ts';
import { schemaOf } from '../../schema.ts';
import { mapShared, without } from '../../share.ts';
import { below, EMBEDDED, type Fields, itemsOf, KEEPS_UNKNOWN, META, propertyOf, type Schema } from './schema.ts';

/**
 * A value without the fields that its schema does not know, whose paths go to `unknown`, and with the defaults of those that
 * are missing; the same reference if nothing changes.
 * Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{pruning,defaulting}/algorithm.go
 */
export function conformed(value: unknown, schema: Schema, unknown: string[] = [], at = ''): unknown {
  if (isFields(value)) return conformedObject(value, schema, unknown, at);
  const items = itemsOf(schema);
  if (!Array.isArray(value) || items === undefined) return value;
  const inner = schema[KEEPS_UNKNOWN] ? { ...items, [KEEPS_UNKNOWN]: true } : items;
  return mapShared(value, (item, i) => conformed(orDefault(item, items) ?? null, inner, unknown, `${at}[${i}]`));
}

function conformedObject(value: Fields, schema: Schema, unknown: string[], at: string): Fields {
  const isResource = at === '' || schema[EMBEDDED] === true;
  const kept: [string, unknown][] = [];
  for (const name of new Set([...Object.keys(value), ...Object.keys(schema.properties ?? {})])) {
    const inner = propertyOf(schema, name);
    let field = Object.hasOwn(value, name) ? value[name] : undefined;
    const isMeta = isResource && META.includes(name);
    if (inner && !isMeta) field = conformed(orDefault(field, inner), inner, unknown, below(at, name));
    if (field === undefined) continue;
    if (isMeta && at !== '' && isFields(field)) field = knownMetadata(field, unknown, below(at, name));
    if (inner || isMeta || schema[KEEPS_UNKNOWN] || schema.additionalProperties === true) kept.push([name, field]);
    else unknown.push(below(at, name));
  }
  const isSame = kept.length === Object.keys(value).length && kept.every(([name, field]) => value[name] === field);
  return isSame ? value : Object.fromEntries(kept);
}

/** The metadata of an embedded object has the fields of ObjectMeta. Source: schema/objectmeta/algorithm.go there */
function knownMetadata(metadata: Fields, unknown: string[], at: string): Fields {
  const others = Object.keys(metadata).filter((name) => !schemaOf('ObjectMeta').fields.has(name));
  unknown.push(...others.map((name) => below(at, name)));
  return others.reduce(without, metadata);
}

/** A null counts as nothing, unless the schema allows it. */
function orDefault(value: unknown, schema: Schema): unknown {
  return value === null && schema.nullable ? null : (value ?? schema.default);
}
