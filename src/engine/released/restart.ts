/**
 * A snapshot of another engine has processes whose state this engine cannot continue. What is on the disks is a stable
 * format, so such a cluster comes back as after a power cut: every machine that was running boots again.
 */

import type { Fault } from '../../model/cluster.ts';
import { todaysOptions } from '../../model/released/removed-options.ts';
import { followingCalls } from '../../model/views/users.ts';
import type { InputState, KernelAndInputs } from '../inputs/state.ts';
import { beginUsers } from '../inputs/users/begin.ts';
import { newUsersState } from '../inputs/users/state.ts';
import { Backlog, type BacklogDump } from '../kernel/backlog.ts';
import type { Disturbance } from '../kernel/disturbances.ts';
import { Kernel } from '../kernel/kernel.ts';
import { part } from '../kernel/parts.ts';
import type { Snapshot } from '../kernel/snapshot.ts';
import { nearestTick } from '../kernel/time.ts';
import { componentOf, type Definitions, hostOf, type Machine, type Process } from '../kernel/types.ts';
import type { MachineConfig } from '../os/node/config.ts';
import type { KubectlState } from '../programs/api-client/state.ts';
import { startKubeadm, takeShortcuts } from '../setup/bootstrap.ts';
import { LAPTOP, planMachines } from '../setup/machines.ts';
import { givenImagesOf } from '../setup/options.ts';
import { ForeignReader } from './foreign-reader.ts';
import { upgradeDisks, upgradedBacklog } from './upgrade.ts';
import { warnOfRemoved } from './warnings.ts';

export function restartedState(definitions: Definitions, snapshot: Snapshot): KernelAndInputs {
  const reader = new ForeignReader(snapshot.shared);
  const old = reader.lazily<InputState>(snapshot.more);
  warnOfRemoved(old.options);
  const options = todaysOptions(old.options);
  const layout = planMachines(options);
  const kernel = new Kernel(definitions, snapshot.seed, nearestTick(snapshot.now));
  kernel.nextMessageId = snapshot.nextMessageId;
  kernel.delivered = snapshot.delivered;
  // A stream that began anew would generate the same UIDs a second time.
  for (const [address, position] of snapshot.streams) kernel.streams.set(address, { position });

  if (snapshot.backlog)
    kernel.backlog = new Backlog(kernel, upgradedBacklog(reader.read(snapshot.backlog) as BacklogDump));
  if (snapshot.heartbeats) takeShortcuts(kernel);

  const machines = snapshot.machines.map((dump) => reader.read(dump) as Machine);
  const configs = new Map<string, object>(layout.machines.map((config) => [config.name, config]));
  for (const { name, config, boots, disks, ran } of machines)
    Object.assign(
      kernel.addMachine(name, { ...continued(configs.get(name), config as MachineConfig), ...givenImagesOf(options) }),
      {
        boots,
        disks,
        ran: new Set(ran),
      },
    );
  const states = new Map(
    snapshot.processes.map((dump) => [reader.lazily<Process>(dump).address, reader.field(dump, 'state')]),
  );
  for (const [address, disk] of disksOf(definitions, snapshot, states, reader))
    kernel.machine(hostOf(address)).disks[componentOf(address)] = disk;
  for (const machine of kernel.machines.values()) upgradeDisks(machine);

  for (const address of snapshot.failing) kernel.failing.add(address);
  const { active = [] } = reader.lazily<{ active?: [string, Disturbance][] }>(snapshot.disturbances ?? {});
  for (const [id, disturbance] of active) kernel.disturb(id, disturbance);

  kernel.machine(LAPTOP).powered = true;
  const servers = [...kernel.machines.values()].map(({ config }) => (config as MachineConfig).apiServer);
  const server = servers.find(Boolean) ?? layout.server;
  const kubectl = kernel.spawn('kubectl', LAPTOP, { server }, undefined, '');
  const laptop = reader.field(states.get(kubectl.address), 'laptop');
  if (laptop !== undefined) {
    const files = reader.read(reader.field(laptop, 'files'));
    kubectl.state = { ...(kubectl.state as KubectlState), laptop: { ...part('terminal').create(), files } };
  }
  const kubeadm = reader.lazily<{ created?: number; config?: { objects: unknown[] } }>(states.get(`kubeadm@${LAPTOP}`));
  if ((kubeadm.created ?? 0) < (kubeadm.config?.objects.length ?? 0)) startKubeadm(kernel, layout, options);
  for (const { name, powered } of machines) if (powered) kernel.powerOn(name);
  return [kernel, layout, inputStateOf(old, options, kernel.now)];
}

/** A machine is as this engine would set it up, with what has been done to it since. */
function continued(planned: object | undefined, old: MachineConfig): object {
  const { isBare, role, hosts, hasPeers, isRemoved } = old;
  if (planned === undefined || isBare || old.publishedPorts) return old;
  return { ...planned, role, ...(hosts && { hosts }), ...(hasPeers && { hasPeers }), ...(isRemoved && { isRemoved }) };
}

/** What the running processes would have left on their disks. The first two releases did not write that down. */
function disksOf(
  definitions: Definitions,
  snapshot: Snapshot,
  states: Map<string, unknown>,
  reader: ForeignReader,
): [string, unknown][] {
  if (snapshot.disks !== undefined) return snapshot.disks.map(([address, dump]) => [address, reader.read(dump)]);
  return [...states].flatMap(([address, state]): [string, unknown][] => {
    const disk = definitions[componentOf(address)]?.save?.(reader.lazily(state));
    return disk === undefined ? [] : [[address, disk]];
  });
}

/** Faults stay as they were. Users keep sending requests, and are counted from zero. */
function inputStateOf(old: InputState, options: InputState['options'], now: number): InputState {
  const { nextCommand, nextFault, faults, planned, chaos } = old;
  const onTicks = <F extends { fault: Fault; since: number; until?: number }>(one: F): F => ({
    ...one,
    since: nearestTick(one.since),
    ...(one.until !== undefined && { until: nearestTick(one.until) }),
  });
  const state: InputState = {
    options,
    nextCommand,
    nextFault,
    faults: faults.map(onTicks),
    planned: planned.map(onTicks),
    chaos: chaos.map((one) => ({ ...one, at: nearestTick(one.at) })),
  };
  for (const { spec, isAsking, script } of old.users?.users ?? []) {
    if (!isAsking || script !== undefined) continue;
    state.users ??= newUsersState();
    beginUsers(state.users, followingCalls(spec, options), now);
  }
  return state;
}
