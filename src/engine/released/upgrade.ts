/** Fills in the fields that earlier releases did not write. Only disks and the backlog outlive the restart. */
import type { CloudConfig } from '../components/cloud/messages.ts';
import { createCloud } from '../components/cloud/state.ts';
import { type EtcdDisk, newStore } from '../components/etcd/state.ts';
import type { BacklogDump } from '../kernel/backlog.ts';
import type { Deferred, Machine } from '../kernel/types.ts';
import type { MachineConfig } from '../os/node/config.ts';

/** Before c8ab79a5, etcd had neither alarms nor sizes, and a cloud had no node groups. */
export function upgradeDisks({ disks, config }: Machine): void {
  if (disks.etcd) disks.etcd = upgradedEtcd(disks.etcd as EtcdDisk);
  const cloud = (config as MachineConfig).agents?.find(({ component }) => component === 'cloud');
  if (cloud && disks.cloud) disks.cloud = { ...createCloud(cloud.config as CloudConfig, undefined), ...disks.cloud };
}

function upgradedEtcd(disk: EtcdDisk): EtcdDisk {
  const others = Object.entries(disk.others ?? {}).map(([id, other]) => [id, upgradedEtcd(other)]);
  return {
    ...disk,
    store: { ...newStore(), ...disk.store },
    ...(disk.others && { others: Object.fromEntries(others) }),
  };
}

/** dbdfc09f kept no ids free for the messages of a deferred Event. */
export function upgradedBacklog(dump: BacklogDump): BacklogDump {
  const withId = (one: Deferred): Deferred => ({ ...one, id: one.id ?? 0 });
  for (const [subject, writes] of [...dump.writes.entries()]) dump.writes.set(subject, writes.map(withId));
  return dump;
}
