import type { ManagedFieldsEntry, Pod, Status } from '../../../model/api/generated/types.ts';
import { groupOf, type KubernetesObject, type ObjectMeta } from '../../../model/api/object.ts';
import { decode, type FieldValidation } from '../../api/kinds/decode.ts';
import { applyDefaults } from '../../api/kinds/defaults.ts';
import { prepareForCreate } from '../../api/kinds/strategy.ts';
import { isObject } from '../../api/patch/json.ts';
import { extended, without } from '../../api/share.ts';
import {
  alreadyExists,
  badRequest,
  forbidden,
  invalidStatus,
  methodNotAllowed,
  untypedError,
} from '../../api/status.ts';
import { storageKey } from '../../api/storage-keys.ts';
import { toRFC3339 } from '../../api/time.ts';
import { parseYaml } from '../../api/yaml.ts';
import type { Env } from '../../kernel/types.ts';
import type { Compare, Operation } from '../etcd/messages.ts';
import { admit, review } from './admission/index.ts';
import type { Admission } from './admission/plugin.ts';
import { chargeQuota } from './admission/resource-quota.ts';
import { allocateForCreate } from './allocation.ts';
import { escalationRefusal } from './authorization/escalation.ts';
import { refusalWhenFull } from './capacity.ts';
import { newUid, withIdentity } from './identity.ts';
import { entriesForCreate } from './managed-fields.ts';
import { enter, noteChange } from './record.ts';
import { checkNew } from './replicas.ts';
import {
  answer,
  asStored,
  current,
  fieldsOfKind,
  type Handling,
  isDryRun,
  type Result,
  refuse,
  writerOf,
} from './server.ts';

/** POST to a collection. Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go */
export function create(handling: Handling): Result {
  const { info } = handling;
  if (info.name !== '') return refuse(methodNotAllowed());
  const read = readNew(handling);
  if ('status' in read) return refuse(read.status);
  const mismatch = namespaceMismatch(handling, read.object);
  if (mismatch !== undefined) return refuse(mismatch);
  return createObject(handling, read.object, true);
}

/** A controller creates hundreds of pods with one body, which is read once. */
const readBodies = new WeakMap<object, { path: string; sent: KubernetesObject; object: KubernetesObject }>();

/** The body of a creation, decoded and with its defaults. */
function readNew(handling: Handling): { object: KubernetesObject } | { status: Status } {
  const { request, record, warnings } = handling;
  const { body, path, query } = request;
  const isOfController = query === undefined && isObject(body);
  const known = isOfController ? readBodies.get(body) : undefined;
  if (known?.path === path) {
    if (record) record.sent = known.sent;
    return known;
  }
  const decoded = decodeBody(handling, body);
  if ('status' in decoded) return decoded;
  const read = { path, sent: decoded.object, object: applyDefaults(decoded.object) };
  if (isOfController && read.object.metadata.generateName && warnings.length === 0) readBodies.set(body, read);
  return read;
}

/** Reads a body as the resource's kind; warnings of unknown fields go to the answer. */
export function decodeBody(
  { info, request, warnings, record }: Handling,
  body: unknown,
  prior?: KubernetesObject,
): { object: KubernetesObject } | { status: Status } {
  const fieldValidation = request.query?.fieldValidation as FieldValidation | undefined;
  const read = typeof body === 'string' && request.contentType?.includes('yaml') ? fromYaml(body) : { value: body };
  if ('status' in read) return read;
  const decoded = decode(info.resource, read.value ?? '', {
    ...(fieldValidation && { fieldValidation }),
    ...(prior && { prior }),
  });
  if ('status' in decoded) return decoded;
  warnings.push(...decoded.warnings);
  const { object } = decoded;
  if (record) record.sent = object;
  // People write a namespace into objects that belong to none: it is left out without a word.
  if (info.resource.namespaced || object.metadata.namespace === undefined) return { object };
  return { object: extended(object, { metadata: without(object.metadata, 'namespace') }) };
}

/** A body in YAML as a value; a Status if it cannot be read. */
export function fromYaml(text: string): { value: unknown } | { status: Status } {
  const { documents, error } = parseYaml(text);
  if (error !== undefined) return { status: badRequest(`error decoding YAML: ${error.message}`) };
  return { value: documents[0]?.value };
}

/** Source: staging/src/k8s.io/apiserver/pkg/registry/rest/meta.go EnsureObjectNamespaceMatchesRequestNamespace */
export function namespaceMismatch({ info }: Handling, object: KubernetesObject): Status | undefined {
  const { namespace } = object.metadata;
  if (namespace === undefined || namespace === info.namespace || info.namespace === '') return undefined;
  return badRequest('the namespace of the provided object does not match the namespace sent on the request');
}

/**
 * A decoded, defaulted object on its way into etcd: managed fields, admission, system fields, allocation, validation,
 * quota. `track` is false where server-side apply has done the books.
 * Source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go (create)
 */
export function createObject(handling: Handling, sent: KubernetesObject, track: boolean): Result {
  noteChange(handling.record, 'decoding', handling.record?.sent, sent);
  const full = refusalWhenFull(handling, sent);
  if (full !== undefined) {
    enter(handling.record, 'storage');
    return refuse(full);
  }
  const make = (): Result => tryToCreate(handling, sent, track);
  return handling.env.choices?.tentatively(make, ({ type }) => type === 'write') ?? make();
}

function tryToCreate(handling: Handling, sent: KubernetesObject, track: boolean): Result {
  const { info, env, record } = handling;
  const { resource } = info;
  if (resource.custom?.definition.metadata.deletionTimestamp)
    return refuse(
      forbidden(resource, sent.metadata.name, 'create not allowed while custom resource definition is terminating'),
    );
  const type = fieldsOfKind(resource);
  const entries = track ? entriesForCreate(sent, type, writerOf(handling)) : (sent.metadata.managedFields ?? []);
  let object = withSystemFields(sent, info.namespace, entries, env);
  // A real server sets these fields after mutating admission, just before it validates.
  noteChange(record, 'validation', sent, object);
  const admission: Admission = admit(handling, 'create', object, undefined);
  if ('status' in admission) return refuse(admission.status);
  if ('keys' in admission) return { type: 'read', keys: admission.keys };
  enter(record, 'validation');
  const escalation = escalationRefusal(handling, admission.object, undefined);
  if (escalation !== undefined) return refuse(escalation);
  const sentVersion = sent.metadata.resourceVersion;
  object = withTimes(prepareForCreate(withIdentity(admission.object, env), resource), env);
  const allocated = allocateForCreate(handling, object);
  if ('status' in allocated) return refuse(allocated.status);
  object = allocated.object;
  noteChange(record, 'validation', admission.object, object);
  const { errors, warnings } = checkNew(object, resource);
  const { name } = object.metadata;
  if (errors.length > 0) {
    return refuse(invalidStatus(resource.kind, groupOf(object.apiVersion), name ?? '', errors));
  }
  if (sentVersion && info.verb === 'create') {
    return refuse(untypedError('resourceVersion should not be set on objects to be created'));
  }
  handling.warnings.push(...warnings);
  const refused = review(handling, 'create', object, undefined);
  if (refused !== undefined) return refuse(refused);
  const quota = chargeQuota(handling, object);
  if ('status' in quota) return refuse(quota.status);
  enter(record, 'storage');
  const key = storageKey(resource, object.metadata.namespace, name);
  if (isDryRun(handling)) {
    const there = current(handling, key);
    return there === undefined ? answer(201, object) : refuse(exists(handling, there));
  }
  const there = handling.fresh.get(key);
  // The comparison failed because of this key, not of a quota's: the name is taken.
  if (there !== undefined && there !== null && !canRename(handling, sent)) return refuse(exists(handling, there));
  const stored = asStored(object);
  const put: Operation = { op: 'put', key, value: stored };
  const compare: Compare[] = [{ key, modRevision: 0 }, ...quota.compare];
  return {
    type: 'write',
    code: 201,
    compare,
    operations: [put, ...quota.operations],
    object: stored,
    ...(resource.isTransient && { expires: true }),
  };
}

/** Retries of a create whose generated name was taken. */
const MAX_NAME_ATTEMPTS = 8;

function canRename({ attempt }: Handling, sent: KubernetesObject): boolean {
  return !sent.metadata.name && sent.metadata.generateName !== undefined && attempt < MAX_NAME_ATTEMPTS;
}

function exists({ info }: Handling, there: KubernetesObject): Status {
  const status = alreadyExists(info.resource, there.metadata.name);
  if (there.metadata.deletionTimestamp === undefined) return status;
  return { ...status, message: `object is being deleted: ${status.message}` };
}

/** The object with what the server says of it: namespace, uid, creation time, and who set what. */
function withSystemFields(
  object: KubernetesObject,
  namespace: string,
  entries: readonly ManagedFieldsEntry[],
  env: Env,
): KubernetesObject {
  const given = { uid: newUid(env), creationTimestamp: toRFC3339(env.wallNow) };
  let metadata: ObjectMeta = extended(object.metadata, given);
  if (namespace !== '') metadata.namespace = namespace;
  if (entries.length > 0) metadata.managedFields = entries as ManagedFieldsEntry[];
  else if (metadata.managedFields !== undefined) metadata = without(metadata, 'managedFields');
  if (metadata.resourceVersion !== undefined) metadata = without(metadata, 'resourceVersion');
  return extended(object, { metadata });
}

/** Conditions that a new pod begins with have begun now. */
function withTimes(object: KubernetesObject, env: Env): KubernetesObject {
  if (object.kind !== 'Pod' || object.apiVersion !== 'v1') return object;
  const pod = object as Pod;
  const { conditions } = pod.status ?? {};
  if (conditions === undefined || conditions.length === 0) return object;
  const lastTransitionTime = toRFC3339(env.wallNow);
  return {
    ...pod,
    status: { ...pod.status, conditions: conditions.map((entry) => ({ ...entry, lastTransitionTime })) },
  } as Pod;
}
