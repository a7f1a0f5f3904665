import { iptablesSave } from '../components/kube-proxy/iptables-save.ts';
import { part } from '../kernel/parts.ts';
import { cniChains } from './cni-rules.ts';
import type { MachineNetwork } from './machine-network.ts';

declare module '../os/node/administration.ts' {
  interface Administration {
    editedIptablesText(machine: MachineNetwork, now: number): string;
  }
}

/** The filter and nat tables of a machine, as `iptables-save` prints them. */
export function iptablesTextOf(machine: MachineNetwork, now: number): string {
  const { state, runtime, podSubnet } = machine;
  if (state?.editedRules) return part('administration').editedIptablesText(machine, now);
  return iptablesSave(state?.packetFilter ?? null, now, true, cniChains(runtime, podSubnet));
}
