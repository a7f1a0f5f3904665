/** The details of a node and of its packet filter, for the view of the node. */

import type {
  EndpointRule,
  EntryRule,
  NodeDetails,
  Picker,
  PodDetails,
  PortTree,
  Termination,
} from '../../../model/protocol/node-details.ts';
import { inMap } from '../../components/kube-proxy/nftables-rules.ts';
import { rulesFor, sharedChains } from '../../components/kube-proxy/port-rules.ts';
import type { Rule } from '../../components/kube-proxy/rules.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { type PortFragment, serviceFragments } from '../../os/network/fragments.ts';
import type { PacketFilter, ServiceRules } from '../../os/network/packet-filter.ts';
import { type MachineNetwork, networkOf } from '../../packets/machine-network.ts';
import { routesOf, vethOf } from '../../programs/node-tools/devices.ts';

/** Undefined for a machine that does not exist or has no power. */
export function poweredMachine(kernel: Kernel, node: string): MachineNetwork | undefined {
  const machine = kernel.machines.has(node) ? networkOf(kernel, node) : undefined;
  return machine?.state === undefined ? undefined : machine;
}

export function nodeDetails(kernel: Kernel, node: string): NodeDetails | undefined {
  const machine = poweredMachine(kernel, node);
  if (machine === undefined) return undefined;
  const { runtime, state } = machine;
  const wired = runtime?.sandboxes.by('ready', 'yes').filter(({ ip }) => ip !== '') ?? [];
  const images = [...new Set(runtime?.images.values())].reverse();
  return {
    mode: state?.packetFilter ? (state.packetFilter.config.mode ?? 'iptables') : undefined,
    routes: routesOf(machine),
    veths: Object.fromEntries(wired.map((one) => [`${one.config.namespace}/${one.config.name}`, vethOf(one)])),
    images: images.map(({ repoTags, repoDigests, id, sizeBytes }) => ({
      name: repoTags[0] ?? repoDigests[0] ?? id,
      sizeBytes,
    })),
  };
}

/** The rules that a node has for a Service (`namespace/name`), read from those that packets meet. */
export function serviceRules(kernel: Kernel, node: string, service: string): PortTree[] {
  const state = poweredMachine(kernel, node)?.state;
  const filter = state?.packetFilter;
  if (!filter || state.editedRules?.lost.includes(service)) return [];
  const earlier = [...(state.forDisplay?.values() ?? [])].filter(({ key }) => key === service).reverse();
  return fragmentsOf(filter.services.get(service), filter).map((fragment) => {
    const { name, protocol, affinitySeconds } = fragment.port;
    const pickers = pickersOf(fragment, filter);
    const tree = { name, protocol, stickySeconds: affinitySeconds, entries: entriesOf(fragment, filter), pickers };
    for (const { at, rules } of earlier) {
      const old = fragmentsOf(rules, filter).find(({ port }) => port.name === name);
      const before = old === undefined ? [] : pickersOf(old, filter);
      if (JSON.stringify(before) !== JSON.stringify(pickers))
        return { ...tree, changedAt: at, pickers: withBefore(pickers, before) };
    }
    return tree;
  });
}

/** The change of a node's rules that took a terminating pod's address out. */
export function removalOf(kernel: Kernel, node: string, { ip, beganAt }: Termination): PodDetails['leftRules'] {
  const { packetFilter: filter, forDisplay: replaced } = poweredMachine(kernel, node)?.state ?? {};
  if (!filter) return undefined;
  const leadsThere = (rules: ServiceRules | null | undefined): boolean =>
    fragmentsOf(rules, filter).some(({ reachable }) => reachable.some((endpoint) => endpoint.ip === ip));
  const change = [...(replaced?.values() ?? [])].findLast(
    ({ at, key, rules }) => at >= beganAt && leadsThere(rules) && !leadsThere(filter.services.get(key)),
  );
  return change && { service: change.key, at: change.at };
}

const fragmentsOf = (rules: ServiceRules | null | undefined, { node }: PacketFilter): readonly PortFragment[] =>
  rules ? serviceFragments(rules.service, rules.slices, node) : [];

/** A chain that has gone with its last endpoint keeps its place. */
function withBefore(now: readonly Picker[], before: readonly Picker[]): Picker[] {
  const find = (among: readonly Picker[], { chain }: Picker) => among.find((one) => one.chain === chain);
  return [...now, ...before.filter((one) => find(now, one) === undefined)].map((one) => ({
    ...one,
    endpoints: find(now, one)?.endpoints ?? [],
    before: find(before, one)?.endpoints ?? [],
  }));
}

function entriesOf(fragment: PortFragment, { config, large }: PacketFilter): EntryRule[] {
  return sharedChains(rulesFor(fragment, config, large), config).flatMap(({ name, table, rules }) =>
    rules.flatMap(({ destination = '', matches, jump = '' }) => {
      const port = matches?.find((one) => one.match === 'port')?.dport;
      // Health check ports and the firewall of source ranges do not decide where a connection goes.
      const decides = table === 'nat' || (['REJECT', 'DROP'].includes(jump) && name !== 'KUBE-PROXY-FIREWALL');
      return decides && port !== undefined ? { address: `${destination}:${port}`, chain: name, jump } : [];
    }),
  );
}

function pickersOf(fragment: PortFragment, { config, large }: PacketFilter): Picker[] {
  const { natChains } = rulesFor(fragment, config, large);
  const targets = new Map(natChains.map(({ name, rules }) => [name, rules.at(-1)?.to]));
  const nodes = new Map(fragment.reachable.map(({ key, nodeName }) => [key, nodeName]));
  const endpointOf = ({ jump = '', to, matches = [], numgen }: Rule): EndpointRule[] => {
    const address = to ?? targets.get(jump);
    const chain = to && numgen ? inMap(to) : (to ?? jump);
    if (address === undefined || matches.some(({ match }) => match === 'recent')) return [];
    const oneIn = numgen?.mod ?? matches.find((one) => one.match === 'statistic')?.oneIn ?? 1;
    return [{ address, node: nodes.get(address) ?? '', chain, oneIn }];
  };
  return natChains
    .filter(({ name }) => /^(KUBE-SV[CL]|service|local)-/.test(name))
    .map(({ name, rules }) => ({
      chain: name,
      isLocal: /^(KUBE-SVL|local)-/.test(name),
      endpoints: rules.flatMap(endpointOf),
    }))
    .filter(({ endpoints }) => endpoints.length > 0);
}
