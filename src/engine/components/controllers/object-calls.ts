import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Call } from '../../api/client/messages.ts';
import { pathOf } from '../../api/client/writes.ts';
import type { Outcome, Progress } from './controller.ts';

export const getCall = (object: KubernetesObject): Call => ({ method: 'GET', path: pathOf(object) });

/** Writes a status, if the object is still the version given. */
export function statusCall(object: KubernetesObject, status: object): Call {
  return { method: 'PUT', path: `${pathOf(object)}/status`, body: { ...object, status } };
}

/** Deletes this very object, and no later one of its name. */
export function deleteCall(object: KubernetesObject, propagationPolicy = 'Background'): Call {
  const body = {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    preconditions: { uid: object.metadata.uid },
    propagationPolicy,
  };
  return { method: 'DELETE', path: pathOf(object), body };
}

/** Calls, and the plain data with which `resume` goes on after them. */
export function asking<Round extends object>(calls: readonly Call[], round: Round): Outcome {
  return { calls, progress: round as Progress };
}

/** The fields that the server stores: none that is undefined, and none of `omitted` that is zero or empty. */
export function stored<Value extends object>(value: Value, ...omitted: readonly (keyof Value)[]): Value {
  const isKept = ([name, field]: [string, unknown]): boolean =>
    omitted.includes(name as keyof Value) ? Boolean(Array.isArray(field) ? field.length : field) : field !== undefined;
  return Object.fromEntries(Object.entries(value).filter(isKept)) as Value;
}
