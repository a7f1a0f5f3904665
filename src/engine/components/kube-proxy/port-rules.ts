import { type PortFragment, serviceFragments } from '../../os/network/fragments.ts';
import type { PacketFilter } from '../../os/network/packet-filter.ts';
import { nftRules } from './nftables-rules.ts';
import { type Chain, type PortRules, portRules, type RuleConfig } from './rules.ts';

const cache = new WeakMap<RuleConfig, WeakMap<PortFragment, { large: boolean; rules: PortRules }>>();

/** The rules of one Service port in the mode of that kube-proxy; the same object whenever they are asked for. */
export function rulesFor(fragment: PortFragment, config: RuleConfig, large = false): PortRules {
  const known = cache.get(config)?.get(fragment);
  if (known?.large === large) return known.rules;
  const rules = config.mode === 'nftables' ? nftRules(fragment, config) : portRules(fragment, config, large);
  cache.set(config, (cache.get(config) ?? new WeakMap()).set(fragment, { large, rules }));
  return rules;
}

/** All Service ports that a node has rules for, by name. */
export function fragmentsOf({ services, node }: PacketFilter): PortFragment[] {
  const keyOf = ({ port }: PortFragment): string => `${port.name} ${port.protocol}`;
  return [...services.values()]
    .flatMap(({ service, slices }) => serviceFragments(service, slices, node))
    .sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

type Shared = readonly [table: 'nat' | 'filter', name: string, part: Exclude<keyof PortRules, 'natChains'>];

const CHAINS: readonly Shared[] = [
  ['nat', 'KUBE-SERVICES', 'natServices'],
  ['nat', 'KUBE-NODEPORTS', 'natNodePorts'],
  ['filter', 'KUBE-SERVICES', 'filterServices'],
  ['filter', 'KUBE-EXTERNAL-SERVICES', 'filterExternal'],
  ['filter', 'KUBE-NODEPORTS', 'filterNodePorts'],
  ['filter', 'KUBE-PROXY-FIREWALL', 'filterFirewall'],
];
const MAPS: readonly Shared[] = [
  ['nat', '@service-ips', 'natServices'],
  ['nat', '@service-nodeports', 'natNodePorts'],
  ['filter', '@no-endpoint-services', 'filterServices'],
  ['filter', '@no-endpoint-nodeports', 'filterNodePorts'],
  ['filter', '@firewall-ips', 'filterFirewall'],
  ['filter', '@cluster-ips', 'clusterIPs'],
];

/** What a Service port adds to the chains, or the maps of nftables, that all Services share. */
export const sharedChains = (rules: PortRules, { mode }: RuleConfig): (Chain & { table: Shared[0] })[] =>
  (mode === 'nftables' ? MAPS : CHAINS).map(([table, name, part]) => ({ table, name, rules: rules[part] ?? [] }));
