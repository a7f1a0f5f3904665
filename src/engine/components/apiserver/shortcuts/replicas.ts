/**
 * The pods of one owner differ only in what is generated for each. The first is decoded, admitted and validated, and
 * the others are copies of it, for as long as nothing changes that admission looks at.
 *
 * An admission plugin that looks at one of the kinds in `BUSY` (watch-cache.ts), at the time or at a random number has
 * to be taken into account here.
 */
import type { NodeSelectorRequirement, Pod } from '../../../../model/api/generated/types.ts';
import { checkSubdomain } from '../../../../model/api/names.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { RequestRecord } from '../../../../model/views/request-path.ts';
import type { ApiRequest } from '../../../api/client/messages.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { deepEqual, extended } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { addedTokenOf, mountsToken, withNewToken } from '../admission/service-account.ts';
import { daemonNode, newName, newUid, uidFor } from '../identity.ts';
import { completeLater } from '../record.ts';
import type { Handling } from '../server.ts';
import type { ApiServerState } from '../state.ts';

/** A pod that was accepted without a warning. */
interface Original {
  readonly request: ApiRequest;
  readonly pod: Pod;
  /** The name of the volume that admission has added for its token. */
  readonly token: string | undefined;
  readonly record: Pick<RequestRecord, 'sent' | 'stages' | 'changes'> | undefined;
}

/** By `generateName`. This only saves time, and is no part of the server's state. */
const originals = new WeakMap<ApiServerState['objects'], Map<string, Original>>();
const MAX_OWNERS = 500;

/** For when an object has changed that admission may look at. */
export const forgetOriginals = ({ objects }: ApiServerState): void => void originals.delete(objects);

/** Whether the request has no options, and admission knows nothing but the watch cache. */
const isRoutine = ({ info, request, state, fresh, journal }: Handling): boolean =>
  info.resource === kinds.pods &&
  request.query === undefined &&
  request.impersonate === undefined &&
  journal === undefined &&
  fresh.size + state.written.size === 0;

/** Remembers a new pod that has passed validation and admission, if further ones can be copied from it. */
export function keepAsOriginal(handling: Handling, object: KubernetesObject): void {
  const { request, state, record, warnings } = handling;
  if (!isRoutine(handling) || warnings.length > 0) return;
  const pod = object as Pod;
  const { metadata, spec } = request.body as Partial<Pod>;
  if (!metadata?.generateName || metadata.name || metadata.managedFields || !spec || mountsToken(spec)) return;
  const token = addedTokenOf(spec, pod.spec);
  const known = originals.get(state.objects) ?? new Map<string, Original>();
  originals.set(state.objects, known);
  if (known.size >= MAX_OWNERS) known.clear();
  const noted = record && { sent: record.sent, stages: record.stages.slice(), changes: record.changes.slice() };
  known.set(metadata.generateName, { request, pod, token, record: noted });
}

/** The original whose request was the same as this one. */
export function originalFor(handling: Handling): Original | undefined {
  if (!isRoutine(handling)) return undefined;
  const { request, state, record } = handling;
  const body = request.body as Partial<Pod> | undefined;
  const original = originals.get(state.objects)?.get(body?.metadata?.generateName as string);
  if (original === undefined || (record && !original.record)) return undefined;
  const { path, user, agent, body: first } = original.request;
  if (request.path !== path || request.user !== user || request.agent !== agent) return undefined;
  // Another node can be put in only where the affinity was stored as it was sent.
  const mayMove = original.pod.spec.affinity === (first as Pod).spec.affinity;
  return isAlike(first, body, mayMove) ? original : undefined;
}

/** Whether two bodies have the same fields in the same order, except perhaps for the node that a DaemonSet names. */
function isAlike(a: unknown, b: unknown, mayMove: boolean): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b || Array.isArray(a) !== Array.isArray(b)) return false;
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  const names = Object.keys(left);
  let count = 0;
  for (const name in right) {
    if (name !== names[count++]) return false;
    if (left[name] === right[name]) continue;
    const isMoved = mayMove && name === 'matchFields' && namesOneNode(left[name]) && namesOneNode(right[name]);
    if (!isMoved && !isAlike(left[name], right[name], mayMove)) return false;
  }
  return count === names.length;
}

/** Whether the fields of a node selector are those that a DaemonSet gives its pod. */
function namesOneNode(matchFields: unknown): boolean {
  const node = (matchFields as Partial<NodeSelectorRequirement>[] | undefined)?.[0]?.values?.[0];
  if (typeof node !== 'string' || checkSubdomain(node).length > 0) return false;
  return deepEqual(matchFields, [{ key: 'metadata.name', operator: 'In', values: [node] }]);
}

/** The pod that the request would give if it passed all stages. It draws the same random numbers in the same order. */
export function replicaOf({ request, env, record }: Handling, original: Original): Pod {
  const { pod, token } = original;
  const drawn = newUid(env);
  let spec = token === undefined ? pod.spec : withNewToken(pod.spec, env);
  const { affinity } = (request.body as Pod).spec;
  if (affinity !== spec.affinity && spec.affinity === (original.request.body as Pod).spec.affinity)
    spec = extended(spec, { affinity });
  const name = newName('Pod', pod.metadata, daemonNode(spec), env);
  const uid = uidFor('Pod', pod.metadata.namespace, name, drawn, env);
  const creationTimestamp = toRFC3339(env.wallNow);
  let { managedFields } = pod.metadata;
  if (creationTimestamp !== pod.metadata.creationTimestamp)
    managedFields = managedFields?.map((entry) => extended(entry, { time: creationTimestamp }));
  const metadata = extended(pod.metadata, { uid, creationTimestamp, managedFields, name });
  const replica = extended(pod, { metadata, spec });
  if (record) recordLike(record, original, replica);
  return replica;
}

/** The stages would have done the same as to the original, with this pod's names. */
function recordLike(record: RequestRecord, { record: noted, pod }: Original, replica: Pod): void {
  if (noted === undefined) return;
  record.stages = noted.stages.slice();
  record.sent = noted.sent;
  completeLater(record, () => {
    const own = namesOf(replica);
    const renamed = new Map<unknown, unknown>(namesOf(pod).map((name, i) => [name, own[i]]));
    const { sent, changes } = JSON.parse(JSON.stringify(noted), (_, value) => renamed.get(value) ?? value);
    record.sent = sent;
    record.changes.unshift(...changes);
  });
}

const namesOf = ({ metadata, spec }: Pod): unknown[] => [
  metadata.name,
  metadata.uid,
  metadata.creationTimestamp,
  spec.volumes?.at(-1)?.name,
  daemonNode(spec),
];
