import type { CustomResourceSubresourceScale, Deployment, Scale } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type Labels, selectorOf, selectorText } from '../../../model/api/selectors.ts';
import { valueAt } from '../../api/kinds/custom/schema.ts';
import { decode } from '../../api/kinds/decode.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { fieldTypeOf } from '../../api/patch/field-type.ts';
import type { JsonObject } from '../../api/patch/json.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { badRequest, conflict, invalidStatus, notFound } from '../../api/status.ts';
import { validateScale } from '../../api/validation/requests.ts';
import { admitWhole } from './full-api/entry-points.ts';
import { withEntries } from './managed-fields.ts';
import { difference, type FieldSet, isEmptySet } from './patch/field-set.ts';
import { applyPatch, readPatch } from './patch-request.ts';
import { answer, asStored, current, type Handling, keyOfRequest, type Result, refuse, writerOf } from './server.ts';
import { replaceObject } from './update.ts';

/** Reads or changes the replicas of a workload. Source: pkg/registry/apps/deployment/storage/storage.go (ScaleREST) */
export function scale(handling: Handling): Result {
  const { info, request } = handling;
  const key = keyOfRequest(handling);
  const live = current(handling, key);
  if (live === undefined) return refuse(notFound(info.resource, info.name));
  const before = scaleOf(info.resource, live);
  if (info.verb === 'get') return answer(200, before);
  const endpoint = { group: 'autoscaling', version: 'v1', kind: 'Scale' };
  let body: unknown = request.body;
  if (info.verb === 'patch') {
    const type = request.contentType ?? 'application/json';
    const read = readPatch(request.body, type);
    if ('status' in read) return refuse(read.status);
    const patched = applyPatch(before as unknown as JsonObject, read.patch, type, fieldTypeOf('Scale'));
    if ('status' in patched) return refuse(patched.status);
    body = patched.value;
  }
  const decoded = decode(endpoint, body ?? '');
  if ('status' in decoded) return refuse(decoded.status);
  const admitted = admitWhole(handling, { operation: 'UPDATE', object: decoded.object, old: before });
  if (admitted.status) return refuse(admitted.status);
  const after = (admitted.object ?? decoded.object) as Scale;
  if (after.metadata.name !== info.name) {
    return refuse(
      badRequest(`the name of the object (${after.metadata.name}) does not match the name on the URL (${info.name})`),
    );
  }
  const version = after.metadata.resourceVersion;
  if (version && version !== live.metadata.resourceVersion) return refuse(conflict(info.resource, info.name));
  const errors = validateScale(after);
  if (errors.length > 0) return refuse(invalidStatus('Scale', 'autoscaling', info.name, errors));
  const replicas = after.spec?.replicas ?? 0;
  const path = pathsOf(info.resource).specReplicasPath;
  const changed = applyMergePatch(live, nested(path, replicas)) as KubernetesObject;
  const owned =
    replicas === before.spec.replicas
      ? changed
      : withScaleOwner(handling, live, changed, nested(path, {}, 'f:') as FieldSet);
  // Webhooks and policies have seen the Scale, and do not see the workload.
  const main = { ...handling, info: { ...info, subresource: '' }, journal: undefined };
  const result = replaceObject(main, key, live, owned, false);
  if (result.type === 'answer' && result.code === 200)
    return answer(200, scaleOf(info.resource, result.body as KubernetesObject));
  return result.type === 'write' && result.object
    ? { ...result, object: asStored(scaleOf(info.resource, result.object)) }
    : result;
}

const BUILT_IN: CustomResourceSubresourceScale = {
  specReplicasPath: '.spec.replicas',
  statusReplicasPath: '.status.replicas',
};
const pathsOf = ({ custom }: Kind): CustomResourceSubresourceScale => custom?.scale ?? BUILT_IN;

/** `{ spec: { replicas: value } }` for `.spec.replicas`. */
function nested(path: string, value: unknown, prefix = ''): unknown {
  return path
    .split('.')
    .slice(1)
    .reduceRight((inner, name) => ({ [prefix + name]: inner }), value);
}

/** What the scale subresource shows of an object. */
function scaleOf(kind: Kind, object: KubernetesObject): Scale {
  const { name, namespace, uid, resourceVersion = '', creationTimestamp } = object.metadata;
  const { specReplicasPath, statusReplicasPath, labelSelectorPath } = pathsOf(kind);
  const selector = kind.custom ? labelSelectorPath && valueAt(object, labelSelectorPath) : podsOf(object);
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, ...(namespace && { namespace }), uid, resourceVersion, creationTimestamp },
    spec: { replicas: valueAt(object, specReplicasPath) ?? 0 },
    status: { replicas: valueAt(object, statusReplicasPath) ?? 0, ...(selector !== undefined && { selector }) },
  } as Scale;
}

function podsOf(workload: KubernetesObject): string {
  const { selector } = (workload as Deployment).spec;
  return selectorText(
    selectorOf(workload.kind === 'ReplicationController' ? { matchLabels: selector as Labels } : selector),
  );
}

/**
 * Whoever scales owns the replicas from then on; the entry has no time.
 * Source: staging/src/k8s.io/apimachinery/pkg/util/managedfields/scalehandler.go
 */
function withScaleOwner(
  handling: Handling,
  live: KubernetesObject,
  changed: KubernetesObject,
  replicas: FieldSet,
): KubernetesObject {
  const writer = writerOf(handling);
  const rest = [];
  for (const entry of live.metadata.managedFields ?? []) {
    const fields = difference(entry.fieldsV1 as FieldSet, replicas);
    if (!isEmptySet(fields)) rest.push(fields === entry.fieldsV1 ? entry : { ...entry, fieldsV1: fields });
  }
  const own = {
    manager: writer.manager,
    operation: 'Update' as const,
    apiVersion: live.apiVersion,
    fieldsType: 'FieldsV1',
    fieldsV1: replicas,
    subresource: 'scale',
  };
  return withEntries(changed, [own, ...rest]);
}
