/** The objects of a copy go straight into etcd, so they are checked here as the API server would check them. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { decode } from '../../api/kinds/decode.ts';
import { applyDefaults } from '../../api/kinds/defaults.ts';
import { isServedBy, kindOf } from '../../api/kinds/index.ts';
import { validateCreate } from '../../api/kinds/validation.ts';
import { invalidStatus } from '../../api/status.ts';
import { uidFrom } from '../../api/uid.ts';
import { OptionsError } from '../options.ts';

/** The object with its defaults and a UID, or why it cannot be stored. */
export function storable(given: KubernetesObject, version?: string): KubernetesObject | string {
  const kind = kindOf(given);
  if (kind === undefined || !isServedBy(version, kind))
    return `no matches for kind "${given.kind}" in version "${given.apiVersion}"`;
  const decoded = decode(kind, given, { fieldValidation: 'Ignore', version });
  if ('status' in decoded) return String(decoded.status.message);
  const object = applyDefaults(decoded.object);
  const { name = '', namespace, uid } = object.metadata;
  const errors = validateCreate(object, kind, version);
  // A cluster keeps the objects that an older version has accepted.
  if (errors.length > 0 && validateCreate(object, kind).length > 0)
    return String(invalidStatus(kind.kind, kind.group, name, errors).message);
  return uid
    ? object
    : { ...object, metadata: { ...object.metadata, uid: uidFrom(`${kind.kind}/${namespace}/${name}`) } };
}

/** Throws an `OptionsError` that names the first object which cannot be stored. */
export function objectsOfCopy(copy: string, version?: string): KubernetesObject[] {
  let values: unknown;
  try {
    values = JSON.parse(copy);
  } catch (error) {
    throw new OptionsError(`copy is not JSON: ${(error as Error).message}`);
  }
  if (!Array.isArray(values)) throw new OptionsError('copy has to be a list of objects');
  return values.map((value, i) => {
    const object = storable(Object(value), version);
    if (typeof object === 'string') throw new OptionsError(`copy[${i}]: ${object}`);
    return object;
  });
}
