import type { KubernetesObject } from '../../../model/api/object.ts';
import { kindOf } from '../kinds/index.ts';
import { collectionPath, type Resource } from '../resources.ts';
import type { Answer, Call } from './messages.ts';

const collectionOf = (object: KubernetesObject): string =>
  collectionPath(kindOf(object) as Resource, object.metadata.namespace);
export const pathOf = (object: KubernetesObject): string => `${collectionOf(object)}/${object.metadata.name}`;

/** The call that creates an object of a built-in kind. */
export function creating<Any extends KubernetesObject>(body: Any): Call {
  return { method: 'POST', path: collectionOf(body), body };
}

/** The call that replaces an object, unless it has changed since it was read. */
export function replacing<Any extends KubernetesObject>(body: Any, subresource: '' | '/status' = ''): Call {
  return { method: 'PUT', path: pathOf(body) + subresource, body };
}

/** The call that merges something into the status of this object, and of no later one of its name. */
export const patchingStatus = (object: KubernetesObject, status: object): Call =>
  patching(`${pathOf(object)}/status`, { metadata: { uid: object.metadata.uid }, status });

/** The call that sends a strategic merge patch. */
export function patching(path: string, body: object): Call {
  return { method: 'PATCH', path, contentType: 'application/strategic-merge-patch+json', body };
}

/** The call that deletes this object, and no later one of its name. */
export function deleting(object: KubernetesObject): Call {
  return { method: 'DELETE', path: pathOf(object), body: { preconditions: { uid: object.metadata.uid } } };
}

/** Why a call failed, in the server's words if it answered. */
export function failureOf({ error, body, status }: Answer): string {
  return error ?? (body as { message?: string } | undefined)?.message ?? `status ${status}`;
}
