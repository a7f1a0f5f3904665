/** What an API server stores only on demand, for those who read etcd without one. */
import type { EndpointSlice, Event, Service } from '../../model/api/generated/types.ts';
import { endpointsSoFar } from '../api/endpoints.ts';
import { kinds, storageKeyOf } from '../api/kinds/index.ts';
import type { Kind } from '../api/kinds/kind.ts';
import type { Stored } from '../components/apiserver/implied-objects.ts';
import { IMPLIED } from '../components/apiserver/serve-request.ts';
import { deferredWrites, keyOfEvent, storedEvent } from '../components/apiserver/shortcuts/deferred-events.ts';
import type { ApiServerConfig, ApiServerProcess } from '../components/apiserver/state.ts';
import type { KeyValue, Operation, TxnRequest } from '../components/etcd/messages.ts';
import type { Snapshot } from '../components/etcd/startup/data.ts';
import type { Store } from '../components/etcd/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { part } from '../kernel/parts.ts';
import type { MachineConfig } from '../os/node/config.ts';

const OWN = 'default/kubernetes';
const EVENT_LEASE_MS = 3_660_000;

/** The keys in order, with the Endpoints and the implied objects that follow from them. */
export function withUnwritten(kernel: Kernel, written: readonly KeyValue[]): KeyValue[] {
  const all = new Map(written.map((kv) => [kv.key, kv]));
  const stored = storedIn(written);
  const writes = [...endpointsWrites(stored), ...IMPLIED.flatMap((kind) => impliedWritesIn(kernel, stored, kind))];
  const revision = all.get(`${kinds.namespaces.storage}default`)?.createRevision ?? 1;
  for (const write of writes) {
    if (write.op === 'put') all.set(write.key, firstVersion(write, revision));
    else all.delete(write.key);
  }
  return [...all.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
}

export const impliedWritesIn = (kernel: Kernel, stored: Stored, kind: Kind): Operation[] =>
  part('rare-requests').impliedWrites(stored, rangesOf(kernel), kind);

/** The Events in the backlog, each with the revision of the object that it is about. */
export function deferredKeys({ backlog }: Kernel): KeyValue[] {
  const events = backlog?.subjects().flatMap((subject) => backlog.of(subject).map(storedEvent)) ?? [];
  return (events as Event[]).map((value) =>
    firstVersion({ key: keyOfEvent(value), value }, Number(value.involvedObject.resourceVersion ?? 1)),
  );
}

/** A snapshot needs the deferred Events. All else that is unwritten follows from its keys again after a restore. */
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

/** Deletes keys, written or not. Unwritten keys are stored in groups, so one is deleted by storing the rest of its group. */
export function deletionOf({ backlog, now }: Kernel, store: Store, keys: readonly string[]): Writes {
  const deleted = new Set(keys);
  const stays = ({ key }: { readonly key: string }): boolean => !deleted.has(key);
  const touches = ({ storage }: { readonly storage: string }): boolean => keys.some((key) => key.startsWith(storage));
  const endpoints = [kinds.endpoints, kinds.endpointslices].some(touches)
    ? endpointsWrites(storedIn([...store.keys.values()]))
    : [];
  const success = [...keys.map((key): Operation => ({ op: 'delete', key })), ...endpoints.filter(stays)];
  if (backlog === undefined || !touches(kinds.events)) return { success, isOverdue: true };
  const deferred = deferredWrites(backlog, backlog.subjects(), now);
  return { success, isOverdue: true, deferred: { ...deferred, events: deferred.events.filter(stays) } };
}

const storedIn = (kvs: readonly KeyValue[]): Stored => ({
  get: (wanted) => kvs.find(({ key }) => key === wanted)?.value,
  list: ({ storage }) => kvs.filter(({ key }) => key.startsWith(storage)).map(({ value }) => value),
});

function firstVersion({ key, value }: Pick<KeyValue, 'key' | 'value'>, revision: number): KeyValue {
  return { key, value, createRevision: revision, modRevision: revision, version: 1, isOverdue: true };
}

function endpointsWrites({ get, list }: Stored): Operation[] {
  const servers = get(kinds.endpointslices.storage + OWN) as EndpointSlice | undefined;
  if (servers === undefined || list(kinds.endpoints as Kind).length > 0) return [];
  const services = list(kinds.services as Kind) as Service[];
  const slices = list(kinds.endpointslices as Kind) as EndpointSlice[];
  return endpointsSoFar(servers, services, slices).map((value) => ({
    op: 'put',
    key: storageKeyOf(value) as string,
    value,
  }));
}

/** The ranges of the first API server, or those of its machine while it does not run. */
function rangesOf(kernel: Kernel): Pick<ApiServerConfig, 'serviceSubnet' | 'firstServiceSubnet'> {
  for (const { name, ran, config } of kernel.machines.values())
    if (ran.has('apiserver'))
      return kernel.state<ApiServerProcess>(`apiserver@${name}`)?.server.config ?? (config as MachineConfig);
  return {};
}
