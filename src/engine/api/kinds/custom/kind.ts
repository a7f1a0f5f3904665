import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
} from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { onceForEach } from '../../../../model/once-for-each.ts';
import type { FieldReader } from '../../field-reader.ts';
import { goValue } from '../../go-value.ts';
import { deepEqual, put, without } from '../../share.ts';
import { type Errors, invalid } from '../../validation/field.ts';
import { STANDARD_FINALIZERS } from '../../validation/metadata.ts';
import { selectable } from '../fields.ts';
import type { Kind } from '../kind.ts';
import { customColumns } from './columns.ts';
import { fieldTypeOfSchema } from './field-types.ts';
import { conformed } from './prune.ts';
import { compareVersions, resourceOfVersion, servedVersions } from './resources.ts';
import { skippedRules, validateRules } from './rules.ts';
import { type Fields, type Schema, valueAt } from './schema.ts';
import { validateValue } from './values.ts';

type Version = CustomResourceDefinitionVersion;
type Custom = KubernetesObject & { status?: unknown };

/** The kinds that a definition adds to the API, one for each served version. Source: apiextensions-apiserver/pkg/apiserver/customresource_handler.go */
export const kindsOfDefinition = onceForEach((definition: CustomResourceDefinition): readonly Kind[] =>
  servedVersions(definition).map((version) => customKind(definition, version)),
);

const schemaOf = ({ schema }: Version): Schema => schema?.openAPIV3Schema ?? {};

function customKind(definition: CustomResourceDefinition, version: Version): Kind {
  const { group, versions, conversion } = definition.spec;
  const schema = schemaOf(version);
  const hasStatus = version.subresources?.status !== undefined;
  const check = (errors: Errors, object: Custom, old?: Custom): void => validate(errors, version, object, old);
  // Without a webhook, versions differ in their name and in what their schemas keep.
  const into = (other: Version) => (object: Custom) =>
    conformed(put(object, 'apiVersion', `${group}/${other.name}`), schemaOf(other)) as Custom;
  return {
    ...resourceOfVersion(definition, version),
    isSeldom: true,
    needsVersion: true,
    deprecation: deprecationOf(definition, version),
    openApiSchema: schema,
    custom: {
      definition,
      conversionWebhook: conversion?.strategy === 'Webhook' ? conversion.webhook : undefined,
      scale: version.subresources?.scale,
      fieldType: fieldTypeOfSchema(schema),
      read: (body, reader) => read(body, schema, reader),
    },
    conversion: { toServed: into(version), toStored: into(versions.find(({ storage }) => storage) ?? version) },
    prepareForCreate: (object) => withGeneration(hasStatus ? without(object, 'status') : object, 1),
    prepareForUpdate: (object, old, subresource) =>
      subresource === 'status' ? withNewStatus(object, old) : changed(object, old, hasStatus),
    warnings: (value, old) => [...finalizerWarnings(value, old), ...skippedRules({ at: '', schema, value, old })],
    checks: { create: check, update: check, status: check },
    fields: selectable(...(version.selectableFields ?? []).map(({ jsonPath }) => jsonPath.slice(1))),
    columns: customColumns(version.additionalPrinterColumns),
  };
}

/** Metadata is read as that of any built-in kind, the rest by the schema. */
function read(body: Fields, schema: Schema, reader: FieldReader): KubernetesObject {
  const { metadata } = reader.readRoot({ metadata: body.metadata }, 'v1', 'ConfigMap', undefined);
  const object = conformed({ ...body, metadata }, schema, reader.unknown) as KubernetesObject;
  reader.unknown.sort();
  return object;
}

function deprecationOf(
  definition: CustomResourceDefinition,
  { name, deprecated, deprecationWarning }: Version,
): string | undefined {
  if (!deprecated) return undefined;
  const { group, names } = definition.spec;
  const better = servedVersions(definition).find((other) => !other.deprecated && compareVersions(other.name, name) < 0);
  return (
    deprecationWarning ??
    `${group}/${name} ${names.kind} is deprecated${better ? `; use ${group}/${better.name} ${names.kind}` : ''}`
  );
}

/** Source: pkg/registry/customresource/validator.go there (validateKubeFinalizerName) */
function finalizerWarnings({ metadata }: Custom, old?: Custom): string[] {
  return (metadata.finalizers ?? [])
    .filter(
      (name) => !name.includes('/') && !STANDARD_FINALIZERS.has(name) && !old?.metadata.finalizers?.includes(name),
    )
    .map(
      (name) =>
        `metadata.finalizers: "${name}": prefer a domain-qualified finalizer name${name.includes('.') ? ' including a path (/)' : ''} to avoid accidental conflicts with other finalizer writers`,
    );
}

const withGeneration = (object: Custom, generation: number): Custom => ({
  ...object,
  metadata: { ...object.metadata, generation },
});

/** Every change outside the metadata is a new generation. Source: pkg/registry/customresource/strategy.go there */
function changed(sent: Custom, old: Custom, hasStatus: boolean): Custom {
  const object = hasStatus ? put(sent, 'status', old.status) : sent;
  const isSame = deepEqual(without(object, 'metadata'), without(old, 'metadata'));
  return isSame ? object : withGeneration(object, (old.metadata.generation ?? 0) + 1);
}

function withNewStatus({ metadata, status }: Custom, old: Custom): Custom {
  return { ...put(old, 'status', status), metadata: put(old.metadata, 'managedFields', metadata.managedFields) };
}

/** Source: pkg/registry/customresource/validator.go there */
function validate(errors: Errors, version: Version, value: Custom, old: Custom | undefined): void {
  const root = { at: '', schema: schemaOf(version), value, old };
  validateValue(errors, root);
  const scale = version.subresources?.scale;
  for (const path of scale ? [scale.specReplicasPath, scale.statusReplicasPath] : []) {
    const count = valueAt(value, path) ?? 0;
    if (!Number.isInteger(count))
      invalid(
        errors,
        path,
        0,
        `${path} accessor error: ${goValue(count)} is of the type ${GO_TYPES[typeof count]}, expected int64`,
      );
    else if ((count as number) < 0) invalid(errors, path, count, 'should be a non-negative integer');
  }
  validateRules(errors, root);
}

const GO_TYPES: Fields = { string: 'string', number: 'float64', boolean: 'bool', object: 'map[string]interface {}' };
