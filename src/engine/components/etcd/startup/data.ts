/**
 * etcd's data as files. A snapshot is a text that has all keys. The database file of a member that has run only names its
 * data, which the member keeps itself; the one that etcdutl writes also has the snapshot and the new group's members.
 */

import { hash32 } from '../../../kernel/random.ts';
import { FIRST_DATA } from '../../../os/node/given-files.ts';
import type { KeyValue } from '../messages.ts';
import { foundRaft } from '../raft/log.ts';
import type { Member } from '../raft/state.ts';
import {
  addressOf,
  createEtcd,
  type DataDirectory,
  type EtcdConfig,
  type EtcdDisk,
  type EtcdState,
  newStore,
  type Store,
} from '../state.ts';

/** How many unused directories keep their data. */
const OTHERS_KEPT = 4;
const CATCH_UP_ENTRIES = 5000;

export interface Snapshot {
  readonly revision: number;
  readonly nextLease: number;
  readonly keys: readonly KeyValue[];
  readonly leases: readonly (readonly [id: string, ttlMs: number])[];
  /** An alarm is part of the data, so it is raised in a restored cluster too. */
  readonly alarms?: readonly string[];
  /** Of a snapshot that has been restored: what makes its group another than all before, and who is in it. */
  readonly group?: {
    readonly id: string;
    readonly name: string;
    readonly members: readonly { name: string; host: string }[];
  };
}

export const hashOf = (text: string): string => (hash32(text) >>> 0).toString(16);

export function snapshotText(snapshot: Snapshot): string {
  const content = JSON.stringify(snapshot);
  return `etcd snapshot ${hashOf(content)}\n${content}\n`;
}

export function snapshotOf({ revision, nextLease, keys, leases, alarms }: Store): Snapshot {
  return {
    ...(alarms.length > 0 && { alarms }),
    revision,
    nextLease,
    keys: [...keys.values()],
    leases: [...leases.entries()].map(([id, { ttlMs }]) => [id, ttlMs]),
  };
}

/** Undefined for any other text, and for a snapshot that somebody has changed. */
export function readSnapshot(text: string): Snapshot | undefined {
  const [head, content = ''] = text.split('\n');
  if (head !== `etcd snapshot ${hashOf(content)}`) return undefined;
  return JSON.parse(content);
}

/** Undefined if the text is not a database. */
export function readDatabase(text: string): DataDirectory | undefined {
  const [head, id] = /^etcd data (\w+)\n/.exec(text) ?? [];
  if (head === undefined || id === undefined) return undefined;
  const snapshot = text.slice(head.length);
  return snapshot === '' ? { id } : readSnapshot(snapshot) && { id, snapshot };
}

/** Starts a member with the data that its directory has now, and keeps what it had in other directories. */
export function openData({ data, ...config }: EtcdConfig, disk: EtcdDisk | undefined, host: string): EtcdState {
  const { id, snapshot } = data as DataDirectory;
  const { others: before, id: lastId = FIRST_DATA, ...last } = disk ?? {};
  const { [id]: known, ...others } = { ...before, ...(disk && { [lastId]: { ...(last as EtcdDisk), id: lastId } }) };
  const restored = snapshot === undefined ? undefined : readSnapshot(snapshot);
  const state = createEtcd({ ...config, data: { id } }, restored ? diskOf(restored, config.name, host) : known, host);
  const isNewData = disk !== undefined && (id !== lastId || restored !== undefined);
  return {
    ...state,
    others: Object.fromEntries(Object.entries(others).slice(-OTHERS_KEPT)),
    ...(isNewData && { isNewData }),
  };
}

/** Source: etcd-io/etcd etcdutl/snapshot/v3_snapshot.go */
function diskOf(
  { revision, nextLease, keys, leases, alarms = [], group }: Snapshot,
  name: string,
  host: string,
): EtcdDisk {
  const store = { ...newStore(), revision, compactRevision: revision, nextLease, alarms };
  for (const kv of keys) store.keys.set(kv.key, kv);
  for (const [id, ttlMs] of leases) store.leases.set(id, { ttlMs });
  const isGroup = group !== undefined && group.members.length > 1;
  // Other ids than before, so that what is left of the old group is not heard.
  const idOf = (member: string): string => `${member}.${group?.id ?? revision}`;
  const members = (isGroup ? group.members : [{ name, host }]).map((one): [string, Member] => [
    idOf(one.name),
    { ...one, id: idOf(one.name), address: addressOf(one.host), learner: false, started: true },
  ]);
  const raft = foundRaft(idOf(isGroup ? group.name : name), Object.fromEntries(members), CATCH_UP_ENTRIES);
  // The log does not lead to these data, so a member that joins has to get them as a snapshot.
  raft.log.entries.clear();
  Object.assign(raft.log, { first: raft.log.last + 1, baseTerm: 1 });
  return { store, raft };
}
