import type { ManagedFieldsEntry, Pod, Status } from '../../../model/api/generated/types.ts';
import { groupOf, type KubernetesObject, type ObjectMeta } from '../../../model/api/object.ts';
import { decode, type FieldValidation } from '../../api/kinds/decode.ts';
import { applyDefaults } from '../../api/kinds/defaults.ts';
import { prepareForCreate } from '../../api/kinds/strategy.ts';
import { validateCreate } from '../../api/kinds/validation.ts';
import { warningsOn } from '../../api/kinds/warnings.ts';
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
import { admit, review } from './admission/index.ts';
import type { Admission } from './admission/plugin.ts';
import { chargeQuota } from './admission/resource-quota.ts';
import { allocateForCreate } from './allocation.ts';
import { escalationRefusal } from './authorization/escalation.ts';
import { refusalWhenFull } from './capacity.ts';
import { firstUid, withIdentity } from './identity.ts';
import { entriesForCreate } from './managed-fields.ts';
import { enter, noteChange } from './record.ts';
import {
  answer,
  current,
  fieldsOfKind,
  type Handling,
  isDryRun,
  putting,
  type Result,
  refuse,
  writerOf,
} from './server.ts';
import { keepAsOriginal, originalFor, replicaOf } from './shortcuts/replicas.ts';

/** POST to a collection. Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go */
export function create(handling: Handling): Result {
  const { info } = handling;
  if (info.name !== '') return refuse(methodNotAllowed());
  const original = originalFor(handling);
  if (original !== undefined && refusalWhenFull(handling, original.pod) === undefined) {
    return tentatively(handling, () => store(handling, withTimes(replicaOf(handling, original), handling.env), true));
  }
  const decoded = decodeBody(handling, handling.request.body);
  if ('status' in decoded) return refuse(decoded.status);
  const object = applyDefaults(decoded.object);
  const mismatch = namespaceMismatch(handling, object);
  if (mismatch !== undefined) return refuse(mismatch);
  return createObject(handling, object, true);
}

/** Reads a body as the resource's kind; warnings of unknown fields go to the answer. */
export function decodeBody(
  { info, request, warnings, record, env }: Handling,
  body: unknown,
  prior?: KubernetesObject,
): { object: KubernetesObject } | { status: Status } {
  const fieldValidation = request.query?.fieldValidation as FieldValidation | undefined;
  // What a program sends always has a query, if only an empty one.
  const isImmutable = request.query === undefined && request.user.startsWith('system:');
  const read = typeof body === 'string' && request.contentType?.includes('yaml') ? fromYaml(body) : { value: body };
  if ('status' in read) return read;
  const decoded = decode(info.resource, read.value ?? '', {
    fieldValidation,
    prior,
    isImmutable,
    version: env.version,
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
  return tentatively(handling, () => tryToCreate(handling, sent, track));
}

const isWrite = ({ type }: Result): boolean => type === 'write';

/** Names and UIDs are chosen only for what is stored. */
const tentatively = ({ env }: Handling, make: () => Result): Result =>
  env.choices?.tentatively(make, isWrite) ?? make();

function tryToCreate(handling: Handling, sent: KubernetesObject, track: boolean): Result {
  const { info, env, record } = handling;
  const { resource } = info;
  if (resource.custom?.definition.metadata.deletionTimestamp)
    return refuse(
      forbidden(resource, sent.metadata.name, 'create not allowed while custom resource definition is terminating'),
    );
  const type = fieldsOfKind(resource, env.version);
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
  object = withTimes(prepareForCreate(withIdentity(admission.object, env), resource, env.version), env);
  const allocated = allocateForCreate(handling, object);
  if ('status' in allocated) return refuse(allocated.status);
  object = allocated.object;
  noteChange(record, 'validation', admission.object, object);
  const errors = validateCreate(object, resource, env.version);
  const { name } = object.metadata;
  if (errors.length > 0) {
    return refuse(invalidStatus(resource.kind, groupOf(object.apiVersion), name ?? '', errors));
  }
  if (sentVersion && info.verb === 'create') {
    return refuse(untypedError('resourceVersion should not be set on objects to be created'));
  }
  handling.warnings.push(...warningsOn(object, undefined, resource, env.version));
  const refused = review(handling, 'create', object, undefined);
  if (refused !== undefined) return refuse(refused);
  keepAsOriginal(handling, object);
  return store(handling, object, !sent.metadata.name && sent.metadata.generateName !== undefined);
}

/** Charges the quotas for an object that has passed all other checks, and writes it. */
function store(handling: Handling, object: KubernetesObject, hasGeneratedName: boolean): Result {
  const { info, record, attempt } = handling;
  const { resource } = info;
  const quota = chargeQuota(handling, object);
  if ('status' in quota) return refuse(quota.status);
  enter(record, 'storage');
  const key = storageKey(resource, object.metadata.namespace, object.metadata.name);
  if (isDryRun(handling)) {
    const there = current(handling, key);
    return there === undefined ? answer(201, object) : refuse(exists(handling, there));
  }
  const there = handling.fresh.get(key);
  // The comparison failed because of this key, not of a quota's: the name is taken.
  if (there !== undefined && there !== null && !(hasGeneratedName && attempt < MAX_NAME_ATTEMPTS))
    return refuse(exists(handling, there));
  return putting(handling, 201, key, undefined, object, quota);
}

/** Retries of a create whose generated name was taken. */
const MAX_NAME_ATTEMPTS = 8;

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
  const given = { uid: firstUid(object, namespace, env), creationTimestamp: toRFC3339(env.wallNow) };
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
