/** How a node looks whose kube-proxy follows another one (inputs/shared-watches/). */

import type { ClientState } from '../api/client/state.ts';
import { type KubeProxyState, nodeOf } from '../components/kube-proxy/state.ts';
import type { MachineState } from '../components/machine/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { type Address, componentOf, hostOf, type Process } from '../kernel/types.ts';
import type { ProxyNode } from '../os/network/fragments.ts';

/** A process's state as it would be if it had received and applied every change by itself. Only for reading. */
export function fullState(kernel: Kernel, { component, host, state }: Process): unknown {
  if (component === 'machine') return withRules(kernel, host, state as MachineState);
  if (component !== 'kube-proxy') return state;
  const { client, nodeName, nodeIP, zone, nodeEligible } = state as KubeProxyState;
  if (client.follows === undefined) return state;
  return { ...kernel.state<KubeProxyState>(client.follows), client, nodeName, nodeIP, zone, nodeEligible };
}

/** A node's compiled rules are kept by this object's identity (chains.ts). */
const nodes = new WeakMap<KubeProxyState, ProxyNode>();

/** The rules are made from the same objects on all nodes, but for each node's own name and zone. */
export function withRules(kernel: Kernel, host: string, state: MachineState): MachineState {
  if (state.rulesFrom === undefined) return state;
  const { packetFilter, packetFilterAt, forDisplay } = kernel.state(`machine@${state.rulesFrom}`) as MachineState;
  const proxy = kernel.state(`kube-proxy@${host}`) as KubeProxyState;
  let node = nodes.get(proxy);
  if (node?.zone !== proxy.zone) {
    node = nodeOf(proxy);
    nodes.set(proxy, node);
  }
  return { ...state, packetFilter: packetFilter && { ...packetFilter, node }, packetFilterAt, forDisplay };
}

/** The processes whose views change with that of this kube-proxy or machine, because they share its rules. */
export function sharersOf(kernel: Kernel, address: Address): Address[] {
  const component = componentOf(address);
  if (component !== 'kube-proxy' && component !== 'machine') return [];
  const followers = kernel.state<{ client: ClientState }>(`kube-proxy@${hostOf(address)}`)?.client.leads?.followers;
  return [...(followers?.keys() ?? [])].map((follower) => `${component}@${hostOf(follower)}`);
}
