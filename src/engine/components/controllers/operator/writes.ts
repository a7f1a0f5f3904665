/**
 * The requests that bring a parent and its children from what is observed to what is wanted.
 * @translate notes
 */

import type { KubernetesObject } from '../../../../model/api/object.ts';
import { isFields } from '../../../../model/api/unvalidated.ts';
import type { Call } from '../../../api/client/messages.ts';
import { collectionPath } from '../../../api/resources.ts';
import { deepEqual } from '../../../api/share.ts';
import { timeOf } from '../../../api/time.ts';
import { hash32 } from '../../../kernel/random.ts';
import type { Wanted } from './code.ts';
import type { Kinds, Memory, Watched } from './state.ts';

/** What a request is for. It is kept until the answer comes. */
export interface Purpose {
  readonly does: 'create' | 'update' | 'delete' | 'status' | 'add-finalizer' | 'remove-finalizer';
  /** The key of a child, or `status`. */
  readonly key: string;
  /** Hashes of what is asked for, and of what was there before. */
  readonly asked: number;
  readonly before: number;
  /** Who else has written the child last. */
  readonly other?: string | undefined;
}

export interface Write extends Purpose {
  readonly call: Call;
}

export interface Situation {
  readonly manager: string;
  readonly kinds: Kinds;
  readonly parent: KubernetesObject;
  readonly observed: ReadonlyMap<string, KubernetesObject>;
  readonly memory: Memory;
}

export const STATUS = 'status';

/** Their specs cannot be changed, so a different one takes a new object. */
export const isReplaced = (key: string): boolean => /^(Pod|Job)\//.test(key);

export const hashOf = (value: unknown): number => hash32(JSON.stringify(value) ?? '');

export const statusOf = (object: unknown): unknown => (object as { status?: unknown }).status;

/** Of all that an apply can change. */
export function contentHashOf(object: KubernetesObject): number {
  const { labels, annotations } = object.metadata;
  return hashOf({ ...object, status: undefined, metadata: { labels, annotations } });
}

export function childWrites({ manager, kinds, observed, memory }: Situation, wanted: Wanted): Write[] {
  const writes: Write[] = [];
  for (const [key, child] of wanted.children) {
    const live = observed.get(key);
    const written = memory.written[key];
    const asked = hashOf(child);
    if (live?.metadata.deletionTimestamp !== undefined) continue;
    // The server adds defaults and respells values, so a child that differs from the wish may still be as it was left.
    const isSameWish = written ? written.asked === asked : isReplaced(key);
    if (live && isSameWish && (contains(live, child) || contentHashOf(live) === written?.stored)) continue;
    const call: Call = {
      method: 'PATCH',
      path: pathOf(kindOf(kinds, child), child),
      query: { fieldManager: manager, force: 'true' },
      contentType: 'application/apply-patch+yaml',
      body: child,
    };
    const [before, other] = live ? [contentHashOf(live), isSameWish ? lastWriter(live, manager) : undefined] : [0];
    writes.push({ does: live ? 'update' : 'create', key, asked, before, other, call });
  }
  for (const [key, live] of observed)
    if (!wanted.children.has(key) && live.metadata.deletionTimestamp === undefined)
      writes.push(deletion(kinds, key, live));
  return writes;
}

export function deletion(kinds: Kinds, key: string, child: KubernetesObject): Write {
  const body = { preconditions: { uid: child.metadata.uid }, propagationPolicy: 'Background' };
  const call: Call = { method: 'DELETE', path: pathOf(kindOf(kinds, child), child), body };
  return { does: 'delete', key, asked: 0, before: 1, call };
}

/** Replaces the whole status: through its subresource, or in the object itself if its kind has none. */
export function statusWrites({ kinds, parent, memory }: Situation, { status }: Wanted): Write[] {
  if (status === undefined || deepEqual(status, statusOf(parent) ?? {})) return [];
  const asked = hashOf(status);
  const before = hashOf(statusOf(parent));
  const written = memory.written[STATUS];
  if (written?.asked === asked && written.stored === before && memory.problem?.cause !== 'status') return [];
  const call: Call = {
    method: 'PATCH',
    path: pathOf(kinds.parent, parent) + (kinds.parent.hasStatus ? '/status' : ''),
    contentType: 'application/json-patch+json',
    body: [
      { op: 'add', path: '/metadata/uid', value: parent.metadata.uid },
      { op: 'add', path: '/status', value: status },
    ],
  };
  return [{ does: 'status', key: STATUS, asked, before, call }];
}

export const finalizerOf = (manager: string): string => `orrery.local/${manager.slice(0, 63).replace(/[-.]+$/, '')}`;

export function finalizerWrite({ manager, kinds, parent }: Situation, isWanted: boolean): Write {
  const { finalizers: all = [], resourceVersion } = parent.metadata;
  const key = finalizerOf(manager);
  const finalizers = isWanted ? [...all, key] : all.filter((one) => one !== key);
  const call: Call = {
    method: 'PATCH',
    path: pathOf(kinds.parent, parent),
    contentType: 'application/merge-patch+json',
    body: { metadata: { finalizers, resourceVersion } },
  };
  return { does: isWanted ? 'add-finalizer' : 'remove-finalizer', key, asked: 0, before: 1, call };
}

export const kindOf = ({ children }: Kinds, { kind }: KubernetesObject): Watched =>
  children.find((one) => one.kind === kind) as Watched;

const pathOf = (watched: Watched, { metadata }: KubernetesObject): string =>
  `${collectionPath(watched, metadata.namespace)}/${metadata.name}`;

/** Whether every field of `wanted` is there. Admission may add to a list of objects. */
function contains(live: unknown, wanted: unknown): boolean {
  if (Array.isArray(wanted) && Array.isArray(live) && wanted.some(isFields))
    return wanted.every((item, i) => contains(live[i], item) || live.some((one) => contains(one, item)));
  if (!isFields(wanted) || !isFields(live)) return deepEqual(live, wanted);
  return Object.keys(wanted).every((field) => contains(live[field], wanted[field]));
}

function lastWriter({ metadata }: KubernetesObject, manager: string): string | undefined {
  const others = (metadata.managedFields ?? []).filter(
    (one) => one.manager !== manager && one.subresource !== 'status',
  );
  return others.toSorted((a, b) => (timeOf(a.time) ?? 0) - (timeOf(b.time) ?? 0)).at(-1)?.manager;
}
