/** What a kube-proxy gives up when it begins to follow another one (groups.ts), and what it gets when it leaves. */

import type { InformerState } from '../../api/client/state.ts';
import { LARGE_CLUSTER_ENDPOINTS } from '../../components/kube-proxy/rules.ts';
import { type KubeProxyState, nodeOf } from '../../components/kube-proxy/state.ts';
import type { MachineState } from '../../components/machine/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Process } from '../../kernel/types.ts';
import { restoreRules } from '../../os/network/packet-filter.ts';

export interface Member extends Process {
  state: KubeProxyState;
}

/** The informers that get the same events on every node. */
export const informersOf = ({ state: { client } }: Member): InformerState[] =>
  [client.informers.services, client.informers.endpointslices] as InformerState[];

/** Whether it has to finish a sync before it can join or lead a group. */
export const isBusy = ({ state }: Member): boolean => state.restoring !== 0 || state.needFullSync;

/** Whether following the leader now would undo rules that it has written. */
export const isAhead = ({ state }: Member, { state: leader }: Member): boolean =>
  state.writtenVersion > (leader.changed.size === 0 ? leader.heardVersion : leader.writtenVersion);

/** A follower keeps no Services and writes no rules. Those who look at its node find the leader's (packets/shared-rules.ts). */
export function dropRules(kernel: Kernel, member: Member, leader: Member): void {
  const { address, host, state } = member;
  kernel.agenda.cancel(address, 'sync');
  for (const table of [state.changed, state.written, ...informersOf(member).map(({ objects }) => objects)])
    table.clear();
  Object.assign(state, { dueAt: 0, queuedAt: 0, last: null });
  kernel.update<MachineState>(`machine@${host}`, (machine) => {
    Object.assign(machine, { packetFilter: null, forDisplay: undefined, rulesFrom: leader.host });
  });
}

/** It gets what it would have had by now. */
export function copyRules(
  kernel: Kernel,
  { address, host, state }: Member,
  { host: leaderHost, state: leader }: Member,
): void {
  const { endpoints, lastSyncAt, syncs, queuedAt, last, heardVersion, writtenVersion } = leader;
  Object.assign(state, { endpoints, lastSyncAt, syncs, queuedAt, last, heardVersion, writtenVersion });
  state.written = leader.written.copy();
  state.needFullSync = false;
  for (const [key, change] of leader.changed.entries()) state.changed.set(key, change);
  if (state.changed.size > 0) {
    state.dueAt = Math.max(kernel.now, lastSyncAt + state.minSyncMs);
    kernel.setTimer(address, 'sync', state.dueAt, kernel.current, false);
  } else state.queuedAt = 0;
  const packetFilter = restoreRules(null, {
    full: { config: state.rules, node: nodeOf(state) },
    large: endpoints > LARGE_CLUSTER_ENDPOINTS,
    set: [...state.written.entries()],
    remove: [],
  });
  const { packetFilterAt, forDisplay } = kernel.state<MachineState>(`machine@${leaderHost}`) as MachineState;
  kernel.update<MachineState>(`machine@${host}`, (machine) => {
    Object.assign(machine, { packetFilter, packetFilterAt, forDisplay: forDisplay?.copy(), rulesFrom: undefined });
  });
}
