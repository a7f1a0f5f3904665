import type {
  Container,
  EnvVar,
  EnvVarSource,
  FileKeySelector,
  ObjectFieldSelector,
  ResourceFieldSelector,
} from '../../../../model/api/generated/types.ts';
import {
  type Complaints,
  checkConfigMapKey,
  checkEnvVarName,
  checkLabel,
  checkQualifiedName,
  checkSubdomain,
} from '../../../../model/api/names.ts';
import { quantityNanos } from '../../../../model/api/quantity.ts';
import {
  complain,
  type Errors,
  invalid,
  required,
  unsupported,
  validatePathWithoutBacksteps,
} from '../../validation/field.ts';

/** Source: pkg/apis/core/validation/validation.go (ValidateEnv) */
export function validateEnv(errors: Errors, field: string, env: readonly EnvVar[]): void {
  for (let index = 0; index < env.length; index++) {
    const variable = env[index] as EnvVar;
    const at = `${field}[${index}]`;
    if (variable.name === '') required(errors, `${at}.name`);
    else complain(errors, `${at}.name`, variable.name, checkEnvVarName(variable.name));
    if (variable.valueFrom !== undefined)
      validateEnvSource(errors, `${at}.valueFrom`, variable.valueFrom, variable.value);
  }
}

/** That there is no source is said of the whole list, as upstream does. */
export function validateEnvFrom(errors: Errors, field: string, sources: NonNullable<Container['envFrom']>): void {
  for (const [index, source] of sources.entries()) {
    const at = `${field}[${index}]`;
    if (source.prefix !== undefined) complain(errors, `${at}.prefix`, source.prefix, checkEnvVarName(source.prefix));
    let count = 0;
    for (const kind of ['configMapRef', 'secretRef'] as const) {
      const reference = source[kind];
      if (reference === undefined) continue;
      count++;
      if (!reference.name) required(errors, `${at}.${kind}.name`);
      else complain(errors, `${at}.${kind}.name`, reference.name, checkSubdomain(reference.name));
    }
    if (count === 0) invalid(errors, field, '', 'must specify one of: `configMapRef` or `secretRef`');
    else if (count > 1) invalid(errors, field, '', 'may not have more than one field specified at a time');
  }
}

const ENV_FIELDS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const ENV_RESOURCES = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];

function validateEnvSource(errors: Errors, at: string, source: EnvVarSource, value: string | undefined): void {
  let count = 0;
  if (source.fieldRef !== undefined) {
    count++;
    validateFieldRef(errors, `${at}.fieldRef`, source.fieldRef, ENV_FIELDS);
  }
  if (source.resourceFieldRef !== undefined) {
    count++;
    validateResourceRef(errors, `${at}.resourceFieldRef`, source.resourceFieldRef, false);
  }
  for (const kind of ['configMapKeyRef', 'secretKeyRef'] as const) {
    const reference = source[kind];
    if (reference === undefined) continue;
    count++;
    const { name = '', key } = reference;
    complain(errors, `${at}.${kind}.name`, name, checkSubdomain(name));
    if (key === '') required(errors, `${at}.${kind}.key`);
    else complain(errors, `${at}.${kind}.key`, key, checkConfigMapKey(key));
  }
  if (source.fileKeyRef !== undefined) {
    count++;
    validateFileRef(errors, `${at}.fileKeyRef`, source.fileKeyRef);
  }
  if (count === 0)
    invalid(
      errors,
      at,
      '',
      'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`',
    );
  else if (value !== undefined) invalid(errors, at, '', 'may not be specified when `value` is not empty');
  else if (count > 1) invalid(errors, at, '', 'may not have more than one field specified at a time');
}

/** A variable in a file that an earlier container wrote. Source: the same file (validateFileKeySelector) */
function validateFileRef(errors: Errors, at: string, { key, path, volumeName }: FileKeySelector): void {
  if (key === '') required(errors, `${at}.key`);
  else complain(errors, `${at}.key`, key, checkEnvVarName(key));
  if (volumeName === '') required(errors, `${at}.volumeName`);
  else complain(errors, `${at}.volumeName`, volumeName, checkLabel(volumeName));
  if (path === '') required(errors, `${at}.path`);
  else validatePathWithoutBacksteps(errors, `${at}.path`, path);
}

const SUBSCRIPT = /^(.+?)\['(.*)'\]$/;
/** Fields of a Pod that the API has a name for, whoever may ask for them. */
const POD_FIELDS = [...ENV_FIELDS, 'metadata.annotations', 'metadata.labels', 'spec.restartPolicy'];
POD_FIELDS.push('spec.schedulerName', 'status.phase');

/** `metadata.name`, `metadata.labels['app']`. Source: the same file (validateObjectFieldSelector) */
export function validateFieldRef(
  errors: Errors,
  at: string,
  { apiVersion, fieldPath: path }: ObjectFieldSelector,
  supported: readonly string[],
): void {
  const field = `${at}.fieldPath`;
  if (path === '') {
    required(errors, field);
    return;
  }
  const unknown = (why: string): void => invalid(errors, field, path, `error converting fieldPath: ${why}`);
  const [, of = path, subscript] = SUBSCRIPT.exec(path) ?? [];
  if (apiVersion !== undefined && apiVersion !== 'v1') unknown(`unsupported pod version: ${apiVersion}`);
  else if (subscript !== undefined) {
    if (of === 'metadata.annotations') complain(errors, at, subscript.toLowerCase(), checkAnnotation(subscript));
    else if (of === 'metadata.labels') complain(errors, at, subscript, checkQualifiedName(subscript));
    else unknown(`field label does not support subscript: ${path}`);
  } else if (path !== 'spec.host' && !POD_FIELDS.includes(path)) unknown(`field label not supported: ${path}`);
  else if (path !== 'spec.host' && !supported.includes(path)) unsupported(errors, field, path, supported);
}

const checkAnnotation = (name: string): Complaints => checkQualifiedName(name.toLowerCase());

const DIVISORS = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];

/** `limits.cpu` of a container. Source: the same file (validateContainerResourceFieldSelector, ...Divisor) */
export function validateResourceRef(
  errors: Errors,
  at: string,
  { containerName, resource, divisor = '0' }: ResourceFieldSelector,
  isVolume: boolean,
): void {
  if (isVolume && !containerName) required(errors, `${at}.containerName`);
  else if (resource === '') required(errors, `${at}.resource`);
  else if (!ENV_RESOURCES.includes(resource) && !/^(limits|requests)\.hugepages-/.test(resource))
    unsupported(errors, `${at}.resource`, resource, ENV_RESOURCES);
  if (quantityNanos(divisor) === 0n) return;
  const name = resource.replace(/^(limits|requests)\./, '');
  const what = name.startsWith('hugepages-') ? 'hugepages' : name.replace('ephemeral', 'local ephemeral');
  const allowed = name === 'cpu' ? ['1m', '1'] : DIVISORS;
  if (name === resource || allowed.includes(divisor)) return;
  const words = name === 'cpu' ? '1m and 1' : DIVISORS.join(', ');
  const thing = what.replace('ephemeral-storage', 'ephemeral storage');
  invalid(errors, `${at}.divisor`, resource, `only divisor's values ${words} are supported with the ${thing} resource`);
}
