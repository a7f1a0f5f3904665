import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { parseJson } from '../../api/json.ts';
import { decode } from '../../api/kinds/decode.ts';
import { applyDefaults } from '../../api/kinds/defaults.ts';
import type { FieldType } from '../../api/patch/field-type.ts';
import { isObject, type JsonObject } from '../../api/patch/json.ts';
import { applyJsonPatch, JsonPatchError, MAX_JSON_PATCH_OPERATIONS } from '../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../api/patch/merge-patch.ts';
import { applyStrategicMergePatch, StrategicMergeError } from '../../api/patch/strategic-merge-patch.ts';
import { describe } from '../../api/scalars.ts';
import {
  applyConflict,
  badRequest,
  conflict,
  invalidStatus,
  notFound,
  unprocessable,
  unsupportedMediaType,
  unsupportedPatchType,
  untypedError,
} from '../../api/status.ts';
import { parseYaml } from '../../api/yaml.ts';
import { part } from '../../kernel/parts.ts';
import { authorize } from './authorization/index.ts';
import { createObject, decodeBody, fromYaml, namespaceMismatch } from './create.ts';
import { answer, current, fieldsOfKind, type Handling, keyOfRequest, type Result, refuse, writerOf } from './server.ts';
import { nameMismatch, replaceObject } from './update.ts';

const APPLY = 'application/apply-patch+yaml';
/** A strategic merge needs Go's types. */
const CUSTOM_PATCHES = ['application/json-patch+json', 'application/merge-patch+json', APPLY];

/**
 * PATCH of an object or its status: the patch is carried out on the live object, and again if another write was faster.
 * Source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go
 */
export function patch(handling: Handling): Result {
  const { info, request } = handling;
  const type = request.contentType ?? 'application/json';
  if (type === APPLY) return apply(handling);
  if (info.resource.custom && !CUSTOM_PATCHES.includes(type)) return refuse(unsupportedMediaType(CUSTOM_PATCHES));
  const key = keyOfRequest(handling);
  const live = current(handling, key);
  const read = readPatch(request.body, type);
  if ('status' in read) return refuse(read.status);
  if (live === undefined) return refuse(notFound(info.resource, info.name));
  const patched = applyPatch(
    live as unknown as JsonObject,
    read.patch,
    type,
    fieldsOfKind(info.resource, handling.env.version),
  );
  if ('status' in patched) return refuse(patched.status);
  const decoded = decodeBody(handling, patched.value, live);
  if ('status' in decoded) return refuse(decoded.status);
  const mismatch = nameMismatch(handling, decoded.object);
  if (mismatch !== undefined) return refuse(mismatch);
  return replaceObject(handling, key, live, applyDefaults(decoded.object, live), true);
}

/** The patch as JSON, or what is wrong with it. */
export function readPatch(body: unknown, type: string): { patch: unknown } | { status: Status } {
  if (!PATCH_TYPES.has(type)) return { status: unsupportedPatchType() };
  if (typeof body !== 'string') return { patch: body };
  const read = parseJson(body);
  return 'error' in read ? { status: badRequest(`error decoding patch: ${read.error}`) } : { patch: read.value };
}

const PATCH_TYPES: ReadonlySet<string> = new Set([
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
]);

/** Carries out a patch; a Status where it cannot be. */
export function applyPatch(
  live: JsonObject,
  change: unknown,
  type: string,
  fields: FieldType,
): { value: unknown } | { status: Status } {
  try {
    switch (type) {
      case 'application/json-patch+json':
        if (!Array.isArray(change)) return { status: wrongPatch(change, '[]interface {}') };
        if (change.length > MAX_JSON_PATCH_OPERATIONS) return { status: tooManyOperations(change.length) };
        return { value: applyJsonPatch(live, change) };
      case 'application/merge-patch+json':
        if (!isObject(change)) return { status: wrongPatch(change, 'map[string]interface {}') };
        return { value: applyMergePatch(live, change) };
      default:
        if (!isObject(change)) return { status: wrongPatch(change, 'map[string]interface {}') };
        return { value: applyStrategicMergePatch(live, change, fields) };
    }
  } catch (error) {
    if (error instanceof JsonPatchError) return { status: unprocessable() };
    if (error instanceof StrategicMergeError) {
      return { status: error.code === 400 ? badRequest(error.message) : untypedError(error.message) };
    }
    throw error;
  }
}

/** What Go's decoder says of a patch that is something else altogether. */
function wrongPatch(change: unknown, type: string): Status {
  return badRequest(`error decoding patch: json: cannot unmarshal ${describe(change)} into Go value of type ${type}`);
}

function tooManyOperations(count: number): Status {
  const message = `The allowed maximum operations in a JSON patch is ${MAX_JSON_PATCH_OPERATIONS}, got ${count}`;
  return { ...badRequest(message), reason: 'RequestEntityTooLarge', code: 413 };
}

/** Server-side apply: creates what is not there. */
function apply(handling: Handling): Result {
  const { info, request } = handling;
  const manager = request.query?.fieldManager ?? '';
  if (manager === '') return refuse(needsManager());
  const read = readConfiguration(request.body);
  if ('status' in read) return refuse(read.status);
  const { configuration } = read;
  const repeated = repeatedKey(request.body);
  const { fieldValidation = 'Warn' } = request.query ?? {};
  if (repeated && fieldValidation === 'Strict') return refuse(badRequest(`error strict decoding YAML: ${repeated}`));
  if (repeated && fieldValidation === 'Warn') handling.warnings.push(repeated.replace(/\n */, ' '));
  if (configuration.metadata?.managedFields !== undefined) {
    return refuse(badRequest('metadata.managedFields must be nil'));
  }
  const { apiVersion = '' } = configuration;
  if (apiVersion !== info.resource.apiVersion) {
    const detail = `Specified patch version: ${apiVersion}, expected: ${info.resource.apiVersion}`;
    return refuse(badRequest(`incorrect version specified in apply patch. ${detail}`));
  }
  const key = keyOfRequest(handling);
  const live = current(handling, key);
  const checked = decode(info.resource, configuration, { version: handling.env.version });
  if ('status' in checked) return refuse(checked.status);
  if (checked.warnings.length > 0) return refuse(undeclared(checked.object, checked.warnings));
  if (handling.record) handling.record.sent = checked.object;
  const named = checked.object.metadata.name
    ? configuration
    : { ...configuration, metadata: { ...configuration.metadata, name: info.name } };
  const mismatch = nameMismatch(handling, named);
  if (mismatch !== undefined) return refuse(mismatch);
  if (live === undefined) {
    if (info.subresource !== '') return refuse(notFound(info.resource, info.name));
    if (configuration.metadata?.uid) {
      const detail = `uid mismatch: the provided object specified uid ${configuration.metadata.uid}, and no existing object was found`;
      return refuse(conflict(info.resource, info.name, detail));
    }
    const unmatched = namespaceMismatch(handling, named);
    if (unmatched !== undefined) return refuse(unmatched);
  }
  const version = named.metadata.resourceVersion;
  if (version && version !== live?.metadata.resourceVersion) return refuse(conflict(info.resource, info.name));
  const force = request.query?.force === 'true';
  const type = fieldsOfKind(info.resource, handling.env.version);
  const applied = part('rare-requests').applyConfiguration(live, named, type, writerOf(handling, 'Apply'), force);
  if ('conflicts' in applied) {
    const causes = applied.conflicts.map(({ message, field }) => ({ reason: 'FieldManagerConflict', message, field }));
    return refuse(applyConflict(applied.message, causes));
  }
  if (applied.object === live) return answer(200, live);
  const decoded = decodeBody(handling, applied.object, live);
  if ('status' in decoded) return refuse(decoded.status);
  const object = applyDefaults(decoded.object, live);
  if (live !== undefined) return replaceObject(handling, key, live, object, false);
  // To create an object in this way takes both verbs.
  const forbidden = authorize(handling.state, handling.user, { ...info, verb: 'create' }, request);
  return forbidden ? refuse(forbidden) : createObject(handling, object, false);
}

/** Server-side apply takes no unknown field, whatever `fieldValidation` says. Source: managedfields/internal/structuredmerge.go */
function undeclared({ apiVersion, kind, metadata }: KubernetesObject, unknown: readonly string[]): Status {
  const errors = unknown.map((warning) => `.${/"(.*)"/s.exec(warning)?.[1]}: field not declared in schema`);
  const what = `${metadata.namespace ?? ''}/${metadata.name ?? ''}; ${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`;
  const why = errors.length === 1 ? errors.join() : ['errors:', ...errors].join('\n  ');
  return untypedError(`failed to create typed patch object (${what}): ${why}`);
}

function readConfiguration(body: unknown): { configuration: KubernetesObject } | { status: Status } {
  let value = body;
  if (typeof body === 'string') {
    const read = fromYaml(body);
    if ('status' in read) return read;
    value = read.value;
  }
  if (!isObject(value)) return { status: badRequest('error decoding YAML: the body is not an object') };
  return { configuration: value as unknown as KubernetesObject };
}

/** What Go's strict YAML decoder says of the first key that occurs twice. */
function repeatedKey(body: unknown): string | undefined {
  const remark = typeof body === 'string' ? parseYaml(body).documents[0]?.remark : undefined;
  const [, line, column] = /^line (\d+), column (\d+)/.exec(remark ?? '') ?? [];
  if (line === undefined) return undefined;
  const rest =
    String(body)
      .split('\n')
      [Number(line) - 1]?.slice(Number(column) - 1) ?? '';
  const key = /[^"':]+/.exec(rest)?.[0] ?? '';
  return `error converting YAML to JSON: yaml: unmarshal errors:\n  line ${line}: key "${key}" already set in map`;
}

function needsManager(): Status {
  return invalidStatus('PatchOptions', 'meta.k8s.io', '', [
    { type: 'Required', field: 'fieldManager', detail: 'is required for apply patch' },
  ]);
}
