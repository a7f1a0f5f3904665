import type { NodeRules, PortView, WayIn } from '../../model/network/node-rules.ts';
import { routesOf } from '../components/cloud/operations.ts';
import { portLines } from '../components/kube-proxy/iptables-save.ts';
import { nftList } from '../components/kube-proxy/nftables-table.ts';
import { fragmentsOf, rulesFor } from '../components/kube-proxy/port-rules.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { part } from '../kernel/parts.ts';
import type { PortFragment } from '../os/network/fragments.ts';
import type { PacketFilter } from '../os/network/packet-filter.ts';
import { routeText } from '../os/network/routes.ts';
import { cloudOf } from './cloud-network.ts';
import { iptablesTextOf } from './iptables-text.ts';
import { type MachineNetwork, networkOf } from './machine-network.ts';

declare module '../os/node/administration.ts' {
  interface Administration {
    /** Empty unless kube-proxy is in the mode nftables. */
    editedNftText(machine: MachineNetwork): string;
  }
}

/** The packet filter and the routes of a machine, for the Rules panel. */
export function viewRules(kernel: Kernel, node: string): NodeRules {
  const machine = networkOf(kernel, node);
  const { state } = machine;
  const filter = state?.packetFilter ?? null;
  const cloud = cloudOf(kernel);
  const at = state?.packetFilterAt ?? 0;
  const lost = state?.editedRules?.lost ?? [];
  const fragments = filter
    ? fragmentsOf(filter).filter(({ port }) => !lost.includes(port.name.split(':')[0] as string))
    : [];
  return {
    mode: filter?.config.mode ?? 'iptables',
    text:
      (state?.editedRules ? part('administration').editedNftText(machine) : nftList(filter)) ||
      iptablesTextOf(machine, at),
    ports: filter ? fragments.map((fragment) => viewPort(fragment, filter)) : [],
    routes: cloud
      ? routesOf(cloud).map(({ name, machine }) => `${name} via ${machine}`)
      : [...(state?.routes.values() ?? [])].map(routeText).sort(),
  };
}

function viewPort(fragment: PortFragment, { config, large }: PacketFilter): PortView {
  const { port, cluster, local, hasEndpoints } = fragment;
  const lines = portLines(rulesFor(fragment, config, large), config);
  const sending = new Map(
    lines.map((line) => [
      /(?:--to-destination|dnat to| map \{ \d+ :) ([\d.]+)(?::| \. )(\d+)/.exec(line)?.slice(1).join(':'),
      line,
    ]),
  );
  const inside = [`${port.clusterIP}:${port.port}`];
  const outside = [...port.externalIPs, ...port.loadBalancerIPs].map((ip) => `${ip}:${port.port}`);
  const way = (addresses: readonly string[], nodePort: number, isLocal: boolean): WayIn => ({
    addresses,
    nodePort,
    endpoints: (isLocal ? local : cluster).map(({ key }) => ({ address: key, line: sending.get(key) ?? '' })),
  });
  const ways =
    port.internalLocal === port.externalLocal || outside.length + port.nodePort === 0
      ? [way([...inside, ...outside], port.nodePort, port.internalLocal)]
      : [way(inside, 0, port.internalLocal), way(outside, port.nodePort, port.externalLocal)];
  return { name: port.name, protocol: port.protocol, isSticky: port.affinitySeconds > 0, hasEndpoints, ways, lines };
}
