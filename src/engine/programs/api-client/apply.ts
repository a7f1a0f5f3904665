import { groupOf, type KubernetesObject } from '../../../model/api/object.ts';
import { LAST_APPLIED } from '../../../model/dump/written.ts';
import type { Call } from '../../api/client/messages.ts';
import { kindOf } from '../../api/kinds/index.ts';
import { collectionPath } from '../../api/resources.ts';
import { without } from '../../api/share.ts';
import { badRequest } from '../../api/status.ts';
import { lastApplied, withLastApplied, withoutNulls } from './last-applied.ts';
import { PatchError } from './patch-type.ts';
import type { Mapping, Outcome } from './state.ts';
import { threeWayPatch } from './three-way-patch.ts';

const QUERY = { fieldManager: 'kubectl-client-side-apply', fieldValidation: 'Strict' };

/**
 * The call that brings the live object to the text, or how the matter ends without one.
 * Source: staging/src/k8s.io/kubectl/pkg/cmd/apply/{apply,patcher}.go
 */
export function writeFor(
  object: KubernetesObject,
  namespace: string,
  live: KubernetesObject | undefined,
  resource: Mapping,
): Call | Outcome {
  const path = pathOf(object, namespace, resource);
  const modified = withLastApplied(object, resource.namespaced ? namespace : '');
  if (live === undefined) {
    // What was exported from one cluster can be applied in another: the version belongs to the old one.
    const created = withoutNulls({ ...modified, metadata: without(modified.metadata, 'resourceVersion') });
    return { method: 'POST', path, query: QUERY, body: created };
  }
  try {
    // A custom resource has no Go type that says how its lists merge: they are replaced.
    const isBuiltIn = kindOf(object) !== undefined;
    const patch = threeWayPatch(isBuiltIn ? object.kind : '', lastApplied(live), { ...modified }, { ...live });
    if (patch === undefined) return { verb: 'unchanged', object: live };
    const contentType = `application/${isBuiltIn ? 'strategic-' : ''}merge-patch+json`;
    return { method: 'PATCH', path: `${path}/${object.metadata.name}`, query: QUERY, contentType, body: patch };
  } catch (error) {
    if (!(error instanceof PatchError)) throw error;
    return { verb: 'failed', status: badRequest(`error when applying patch: ${error.message}`) };
  }
}

/** What kubectl says on its own account, beside the server's warnings. */
export function remarksOn(live: KubernetesObject | undefined, written: KubernetesObject): string[] {
  if (live === undefined) return [];
  const remarks: string[] = [];
  if (live.metadata.annotations?.[LAST_APPLIED] === undefined) {
    const name = `${kindOf(live)?.plural ?? live.kind.toLowerCase()}/${live.metadata.name}`;
    remarks.push(
      `resource ${name} is missing the ${LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
    );
  }
  if (written.metadata.deletionTimestamp !== undefined) {
    remarks.push(`Detected changes to resource ${written.metadata.name} which is currently being deleted.`);
  }
  return remarks;
}

/** Why kubectl does not even ask the server for an object. */
export function refusalOf(object: KubernetesObject, resource: Mapping | undefined): object | undefined {
  if (resource === undefined) return noMatch(object);
  const { name, generateName } = object.metadata ?? {};
  if (name) return undefined;
  if (generateName) return badRequest(`from ${generateName}: cannot use generate name with apply`);
  return badRequest(`metadata.name of ${object.kind} is missing: resource name may not be empty`);
}

/** Path of the collection that an object belongs to. */
export function pathOf(
  { apiVersion, metadata }: KubernetesObject,
  namespace: string,
  { plural, namespaced }: Mapping,
): string {
  return collectionPath(
    { group: groupOf(apiVersion), apiVersion, plural, namespaced },
    metadata?.namespace || namespace,
  );
}

/** The resource of a kind in a discovery document. */
export function mappingIn(document: unknown, kind: string): Mapping | undefined {
  const { resources } = document as { resources?: readonly { name: string; kind: string; namespaced: boolean }[] };
  const found = resources?.find((one) => one.kind === kind && !one.name.includes('/'));
  return found && { plural: found.name, namespaced: found.namespaced };
}

/** kubectl's own sentence for a kind that discovery does not list (k8s.io/apimachinery/pkg/api/meta/errors.go). */
function noMatch({ apiVersion, kind, metadata }: KubernetesObject): object {
  const message = `resource mapping not found for name: "${metadata?.name ?? ''}" namespace: "${metadata?.namespace ?? ''}": no matches for kind "${kind}" in version "${apiVersion}"`;
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason: 'NotFound', code: 404 };
}
