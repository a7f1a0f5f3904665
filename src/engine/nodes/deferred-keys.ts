/** The deferred Events of a busy cluster, for those who read etcd without an API server. */
import type { Event } from '../../model/api/generated/types.ts';
import { kinds } from '../api/kinds/index.ts';
import { deferredWrites, keyOfEvent, storedEvent } from '../components/apiserver/shortcuts/deferred-events.ts';
import type { KeyValue, Operation, TxnRequest } from '../components/etcd/messages.ts';
import type { Snapshot } from '../components/etcd/startup/data.ts';
import type { Kernel } from '../kernel/kernel.ts';

const EVENT_LEASE_MS = 3_660_000;

/** The Events in the backlog, each with the revision of the object that it is about. */
export function deferredKeys({ backlog }: Kernel): KeyValue[] {
  const events = backlog?.subjects().flatMap((subject) => backlog.of(subject).map(storedEvent)) ?? [];
  return (events as Event[]).map((value) => {
    const revision = Number(value.involvedObject.resourceVersion ?? 1);
    const key = keyOfEvent(value);
    return { key, value, createRevision: revision, modRevision: revision, version: 1, isOverdue: true };
  });
}

export function withDeferredKeys(kernel: Kernel, snapshot: Snapshot): Snapshot {
  const lease = snapshot.nextLease;
  const events = deferredKeys(kernel).map((kv) => ({ ...kv, lease }));
  if (events.length === 0) return snapshot;
  return {
    ...snapshot,
    nextLease: lease + 1,
    keys: [...snapshot.keys, ...events],
    leases: [...snapshot.leases, [String(lease), EVENT_LEASE_MS]],
  };
}

export type Writes = Pick<TxnRequest, 'success' | 'isOverdue' | 'deferred'>;

/** Deletes keys, deferred or not. A deferred Event is deleted by storing all the others. */
export function deletionOf({ backlog, now }: Kernel, keys: readonly string[]): Writes {
  const success = keys.map((key): Operation => ({ op: 'delete', key }));
  if (backlog === undefined || !keys.some((key) => key.startsWith(kinds.events.storage))) return { success };
  const deleted = new Set(keys);
  const deferred = deferredWrites(backlog, backlog.subjects(), now);
  const events = deferred.events.filter(({ key }) => !deleted.has(key));
  return { success, isOverdue: true, deferred: { ...deferred, events } };
}
