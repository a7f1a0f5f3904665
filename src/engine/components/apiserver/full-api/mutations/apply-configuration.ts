/** Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch/smd.go */
import type { KubernetesObject } from '../../../../../model/api/object.ts';
import { type CelType, DYN } from '../../../../api/kinds/cel/types.ts';
import { entriesOf, find } from '../../../../api/kinds/cel/values.ts';
import type { Kind } from '../../../../api/kinds/kind.ts';
import { type FieldType, fieldTypeOf } from '../../../../api/patch/field-type.ts';
import type { JsonObject } from '../../../../api/patch/json.ts';
import { hasSchema } from '../../../../api/schema.ts';
import { mergeStruct } from '../../patch/server-side-apply.ts';
import { fieldsOfKind } from '../../server.ts';
import { typeOfKind } from '../type-checking.ts';
import { checkTypeNames, jsonOf, MutationError, typeNameOf } from './results.ts';

const UNTYPED = 'error applying patch: failed to convert patch object to typed object';

/** Merges the result of an expression into an object of the kind, or of a subresource of it. Throws a `MutationError`. */
export function withConfiguration(
  object: KubernetesObject,
  result: unknown,
  kind: Kind,
  version: string | undefined,
): unknown {
  if (typeNameOf(result) === undefined)
    throw new MutationError('unsupported return type from ApplyConfiguration expression');
  checkTypeNames(result);
  const isMain = object.kind === kind.kind;
  if (!isMain && (object.apiVersion !== kind.apiVersion || !hasSchema(object.kind, version)))
    throw new MutationError(`${UNTYPED}: no corresponding type for ${object.apiVersion}, Kind=${object.kind}`);
  const type = isMain ? fieldsOfKind(kind, version) : fieldTypeOf(object.kind, version);
  const fields = Object.fromEntries(entriesOf(result) ?? []);
  const { apiVersion: _apiVersion, kind: _kind, ...configuration } = fields;
  const problems = problemsOf(configuration, type, isMain ? typeOfKind(kind, version) : DYN, '');
  if (problems.length > 0)
    throw new MutationError(`${UNTYPED}: ${problems.length > 1 ? 'errors:\n  ' : ''}${problems.join('\n  ')}`);
  const atomic = atomicPaths(configuration, type, '').join(', ');
  if (atomic)
    throw new MutationError(
      `error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomic}`,
    );
  return mergeStruct(object as unknown as JsonObject, jsonOf(configuration) as JsonObject, type);
}

/** A real server converts a map literal only where it is the value of an initializer's field. */
const isMapLiteral = (value: unknown): boolean => value instanceof Map && typeNameOf(value) === undefined;

const goValue = (value: unknown): string =>
  `&{${typeof value === 'string' ? value : value === null ? 'NULL_VALUE' : JSON.stringify(jsonOf(value))}}`;

/** `declared` adds the types of scalars. Source: sigs.k8s.io/structured-merge-diff/v6/typed/validate.go */
function problemsOf(value: unknown, type: FieldType, declared: CelType, path: string): string[] {
  // Such a part of a custom resource has no schema.
  if (type.element === type) return [];
  if (type.shape === 'scalar') return scalarProblems(jsonOf(value), declared, path);
  if (type.shape === 'list')
    return Array.isArray(value)
      ? listProblems(value, type, declared, path)
      : [`${path}: expected list, got ${goValue(value)}`];
  const entries = entriesOf(value);
  if (entries === undefined) return [`${path}: expected map, got ${goValue(value)}`];
  return entries.flatMap(([key, field]) => {
    const at = `${path}.${key}`;
    const inner = type.field?.(String(key))?.type ?? type.element;
    if (inner === undefined) return `${at}: field not declared in schema`;
    if (isMapLiteral(value) && isMapLiteral(field)) return `${at}: expected map, got ${goValue(field)}`;
    return problemsOf(field, inner, declared.fields?.get(String(key)) ?? declared.inner ?? DYN, at);
  });
}

function scalarProblems(value: unknown, { name }: CelType, path: string): string[] {
  if (name === 'string' && typeof value !== 'string')
    return [`${path}: expected string, got &value.valueUnstructured{Value:${JSON.stringify(value)}}`];
  if (name === 'bool' && typeof value !== 'boolean') return [`${path}: expected boolean, got ${goValue(value)}`];
  if (/^(int|double)$/.test(name) && typeof value !== 'number')
    return [`${path}: expected numeric (int or float), got ${typeof value}`];
  return [];
}

function listProblems(
  items: readonly unknown[],
  { keys, atomic, element }: FieldType,
  { inner = DYN }: CelType,
  path: string,
): string[] {
  const seen = new Set<string>();
  const text = (value: unknown): string => JSON.stringify(jsonOf(value ?? ''));
  return items.flatMap((item, index) => {
    if (keys && (isMapLiteral(item) || !entriesOf(item)))
      return `${path}: element ${index}: associative list with keys may not have non-map elements`;
    const named = keys?.map((key) => `${key.name}=${text(find(item, key.name) ?? key.default)}`).join();
    const id = `[${named ?? (atomic ? index : `=${text(item)}`)}]`;
    if (seen.has(id)) return `${path}: duplicate entries for key ${id}`;
    seen.add(id);
    return problemsOf(item, element as FieldType, inner, path + id);
  });
}

function atomicPaths(value: unknown, type: FieldType | undefined, path: string): string[] {
  if (type === undefined || type.shape === 'scalar') return [];
  const inner = Array.isArray(value)
    ? value.flatMap((item, index) => atomicPaths(item, type.element, `${path}[${index}]`))
    : (entriesOf(value) ?? []).flatMap(([key, field]) =>
        atomicPaths(field, type.field?.(String(key))?.type, `${path}.${key}`),
      );
  return type.atomic ? [path, ...inner] : inner;
}
