/** What each kind of process shares with the leader of its group (groups.ts). */

import type { ClientState } from '../../api/client/state.ts';
import { LARGE_CLUSTER_ENDPOINTS } from '../../components/kube-proxy/rules.ts';
import { type KubeProxyState, nodeOf } from '../../components/kube-proxy/state.ts';
import type { KubeletState } from '../../components/kubelet/state.ts';
import type { MachineState } from '../../components/machine/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { MessageOf, Process } from '../../kernel/types.ts';
import { restoreRules } from '../../os/network/packet-filter.ts';

/** A process of a component that can share watches. Its state must be one that changes in place. */
export interface Member<State = { readonly client: ClientState }> extends Process {
  state: State;
}

export interface Sharing<State = { readonly client: ClientState }> {
  /** The informers that get the same events on every node. */
  readonly informers: readonly string[];
  /** Only processes with the same settings share. */
  settingsOf?(member: Member<State>): string;
  /** It has to finish something before it can join or lead a group. */
  isBusy?(member: Member<State>): boolean;
  /** Following the leader now would undo something that it has done. */
  isAhead?(member: Member<State>, leader: Member<State>): boolean;
  /** Gives up what it derives from those informers, and takes the leader's. */
  follow(member: Member<State>, leader: Member<State>, kernel: Kernel): void;
  /** Takes a copy of it. */
  leave(member: Member<State>, leader: Member<State>, kernel: Kernel): void;
}

const kubelet: Sharing<KubeletState> = {
  informers: ['services'],
  follow({ state }, leader) {
    state.serviceEnv = leader.state.serviceEnv;
  },
  leave({ state }) {
    state.serviceEnv = state.serviceEnv.copy();
  },
};

/** A follower writes no rules. Those who look at its node find the leader's (packets/shared-rules.ts). */
const kubeProxy: Sharing<KubeProxyState> = {
  informers: ['services', 'endpointslices'],
  settingsOf: ({ state: { rules, minSyncMs, mode } }) => JSON.stringify([rules, minSyncMs, mode]),
  isBusy: ({ state }) => state.restoring !== 0 || state.needFullSync,
  isAhead: ({ state }, { state: leader }) =>
    state.writtenVersion > (leader.changed.size === 0 ? leader.heardVersion : leader.writtenVersion),
  follow({ address, host, state }, leader, kernel) {
    kernel.agenda.cancel(address, 'sync');
    state.changed.clear();
    Object.assign(state, { written: leader.state.written, dueAt: 0, queuedAt: 0, last: null });
    kernel.update<MachineState>(`machine@${host}`, (machine) => {
      Object.assign(machine, { packetFilter: null, forDisplay: undefined, rulesFrom: leader.host });
    });
  },
  leave({ address, host, state }, { host: leaderHost, state: leader }, kernel) {
    const { endpoints, lastSyncAt, syncs, queuedAt, last, heardVersion, writtenVersion } = leader;
    Object.assign(state, { endpoints, lastSyncAt, syncs, queuedAt, last, heardVersion, writtenVersion });
    state.written = state.written.copy();
    state.needFullSync = false;
    for (const [key, change] of leader.changed.entries()) state.changed.set(key, change);
    if (state.changed.size > 0) {
      state.dueAt = Math.max(kernel.now, lastSyncAt + state.minSyncMs);
      const sync = kernel.post(address, address, { type: 'timer', key: 'sync' }, state.dueAt, kernel.current, false);
      kernel.agenda.set(sync as MessageOf<'timer'>);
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
  },
};

export const SHARING: ReadonlyMap<string, Sharing> = new Map<string, Sharing>([
  ['kubelet', kubelet],
  ['kube-proxy', kubeProxy],
]);
