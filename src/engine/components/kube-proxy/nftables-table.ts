import { cidrContains } from '../../../model/api/cidr.ts';
import type { PacketFilter } from '../../os/network/packet-filter.ts';
import {
  ITSELF,
  isDirect,
  MARKS,
  MASQUERADE,
  MASQUERADES,
  masqueradeSets,
  nft,
  SET_MARK,
  STRANGER,
} from './nftables-rules.ts';
import { fragmentsOf, rulesFor, sharedChains } from './port-rules.ts';
import type { Chain, PortRules, Rule, RuleConfig } from './rules.ts';

/** A chain that is there without any Service; a base chain hangs on a hook of the kernel. */
export interface FixedChain extends Chain {
  readonly head?: string;
  readonly hook?: readonly [type: 'nat' | 'filter', hook: string];
}

const ADDRESS_MAP = 'ip daddr . meta l4proto . th dport vmap';

/** Source: kubernetes/pkg/proxy/nftables/proxier.go (setupNFTables). */
export function fixedNftChains(filter: PacketFilter): FixedChain[] {
  const { config } = filter;
  const range = config.serviceCIDR;
  const byAddress = (jump: string): Rule => nft(`${ADDRESS_MAP} ${jump}`, { jump });
  const byPort = (jump: string): Rule =>
    nft(
      `ip daddr @nodeport-ips meta l4proto . th dport vmap ${jump}`,
      { destination: nodePortAddress(filter), jump },
      { say: 'rule-own-address' },
    );
  const wrongPort = nft('ip daddr @cluster-ips reject comment "Reject traffic to invalid ports of ClusterIPs"', {
    jump: '@cluster-ips',
  });
  const nobody = nft(
    `ip daddr ${range} drop comment "Drop traffic to unallocated ClusterIPs"`,
    { destination: range, jump: 'DROP' },
    { say: 'rule-drops', because: 'unallocated' },
  );
  return [
    base('filter', 'prerouting', '-pre-dnat', 'dstnat - 10', 'firewall-check'),
    base('filter', 'output', '-pre-dnat', '-110', 'firewall-check'),
    base('filter', 'input', '', 'filter', 'nodeport-endpoints-check', 'service-endpoints-check'),
    base('filter', 'forward', '', 'filter', 'service-endpoints-check', 'cluster-ips-check'),
    base('filter', 'output', '', 'filter', 'service-endpoints-check', 'cluster-ips-check'),
    base('nat', 'prerouting', '', 'dstnat', 'services'),
    base('nat', 'output', '', '-100', 'services'),
    base('nat', 'postrouting', '', 'srcnat', 'masquerading'),
    { name: 'nodeport-endpoints-check', rules: [byPort('@no-endpoint-nodeports')] },
    { name: 'service-endpoints-check', rules: [byAddress('@no-endpoint-services')] },
    { name: 'firewall-check', rules: [byAddress('@firewall-ips')] },
    { name: 'services', rules: [...markClusterIPs(config), byAddress('@service-ips'), byPort('@service-nodeports')] },
    { name: 'masquerading', rules: isDirect(config) ? DIRECT_MASQUERADING : MASQUERADING },
    { name: 'cluster-ips-check', rules: range ? [wrongPort, nobody] : [wrongPort] },
    ...(isDirect(config) ? [] : [{ name: MASQUERADE, rules: [nft(SET_MARK, MARKS)] }]),
    {
      name: 'reject-chain',
      head: 'comment "helper for @no-endpoint-services / @no-endpoint-nodeports"',
      rules: [nft('reject', { jump: 'REJECT' })],
    },
  ];
}

const MASQUERADING: readonly Rule[] = [
  nft('meta mark & 0x00004000 == 0x00000000 return', { matches: [{ match: 'mark', not: true }], jump: 'RETURN' }),
  nft('meta mark set meta mark ^ 0x00004000', { jump: 'MARK', mark: 'clear' }),
  nft('masquerade fully-random', MASQUERADES),
];

const DIRECT_MASQUERADING: readonly Rule[] = [
  nft('meta mark & 0x00004000 != 0x00000000 meta mark set meta mark ^ 0x00004000 masquerade fully-random', {
    ...MASQUERADES,
    matches: [{ match: 'mark' }],
    mark: 'clear',
  }),
  nft(
    'ct status dnat ip saddr . ip daddr . meta l4proto . th dport @hairpin-connections masquerade fully-random',
    { matches: [{ match: 'conntrack', states: 'DNAT' }], jump: '@hairpin-connections' },
    ITSELF,
  ),
];

/** In the direct layout, one rule marks the packets for all cluster IPs. */
function markClusterIPs(config: RuleConfig): Rule[] {
  if (!isDirect(config)) return [];
  const { masqueradeAll, clusterCIDR } = config;
  const jump = '@cluster-ips';
  if (masqueradeAll)
    return [nft(`ip daddr ${jump} ${SET_MARK} comment "masquerade all clusterIP traffic"`, { jump }, STRANGER)];
  const text = `ip daddr ${jump} ip saddr != ${clusterCIDR} ${SET_MARK} comment "masquerade clusterIP traffic from outside cluster"`;
  return clusterCIDR === '' ? [] : [nft(text, { notSource: clusterCIDR, jump }, STRANGER)];
}

function base(type: 'nat' | 'filter', hook: string, early: string, priority: string, ...jumps: string[]): FixedChain {
  return {
    name: `${type}-${hook}${early}`,
    head: `type ${type} hook ${hook} priority ${priority}; policy accept;`,
    hook: [type, `${hook}${early}`.toUpperCase()],
    rules: jumps.map((jump) => nft(`${type === 'filter' ? 'ct state new ' : ''}jump ${jump}`, { jump })),
  };
}

/** Only the node's own address takes node ports, never 127.0.0.1; empty when the configuration leaves that out too. */
function nodePortAddress({ config: { nodePortAddresses: ranges }, node: { ip } }: PacketFilter): string {
  return ranges.length === 0 || ranges.some((range) => range === 'primary' || cidrContains(range, ip)) ? ip : '';
}

const BY_PORT = 'inet_proto . inet_service : verdict';
const BY_ADDRESS = `ipv4_addr . ${BY_PORT}`;
const HAIRPINS = [
  'set',
  'hairpin-connections',
  'ipv4_addr . ipv4_addr . inet_proto . inet_service',
  'service hairpin connections',
] as const;
const SETS = [
  ['set', 'cluster-ips', 'ipv4_addr', 'Active ClusterIPs'],
  ['set', 'nodeport-ips', 'ipv4_addr', 'IPs that accept NodePort traffic'],
  ['map', 'no-endpoint-services', BY_ADDRESS, 'vmap to drop or reject packets to services with no endpoints'],
  ['map', 'no-endpoint-nodeports', BY_PORT, 'vmap to drop or reject packets to service nodeports with no endpoints'],
  ['map', 'firewall-ips', BY_ADDRESS, 'destinations that are subject to LoadBalancerSourceRanges'],
  ['map', 'service-ips', BY_ADDRESS, 'ClusterIP, ExternalIP and LoadBalancer IP traffic'],
  ['map', 'service-nodeports', BY_PORT, 'NodePort traffic'],
] as const;

/** What `nft list table ip kube-proxy` prints on a node; empty where kube-proxy has made no such table. */
export function nftList(filter: PacketFilter | null): string {
  if (filter?.config.mode !== 'nftables') return '';
  const { config, node } = filter;
  const fragments = fragmentsOf(filter);
  const ports = fragments.map((fragment) => rulesFor(fragment, config));
  const shared = [
    ...ports.flatMap((rules) => sharedChains(rules, config)),
    ...fragments.flatMap((fragment) => masqueradeSets(fragment, config, node.name)),
  ];
  const sets = (isDirect(config) ? [HAIRPINS, ...SETS] : SETS).map(([what, name, type, comment]) => {
    const texts = shared.filter((chain) => chain.name === `@${name}`).flatMap(({ rules }) => rules.map(textOf));
    const elements = name === 'nodeport-ips' ? nodePortAddress(filter) : [...new Set(texts)].join(',\n\t\t\t     ');
    return block(`${what} ${name}`, [`type ${type}`, `comment "${comment}"`, elements && `elements = { ${elements} }`]);
  });
  const chains: FixedChain[] = [...fixedNftChains(filter), ...ports.flatMap(({ natChains }) => natChains)];
  const blocks = [...sets, ...ports.flatMap(affinitySets), ...chains.map(chainBlock)];
  return `table ip kube-proxy {\n\tcomment "rules for kube-proxy"\n${blocks.join('\n')}}\n`;
}

const textOf = (rule: Rule): string => rule.nft?.text ?? '';

const block = (title: string, lines: readonly string[]): string =>
  `\t${title} {\n${lines.map((line) => line && `\t\t${line}\n`).join('')}\t}\n`;

function chainBlock({ name, head = '', rules }: FixedChain): string {
  // The elements of a map are rules of their own here, and nft prints them as one.
  const drawn = rules.filter(({ numgen }) => numgen).map((rule) => textOf(rule).split(/ [{}] ?/));
  const draw = drawn[0] ? `${drawn[0][0]} { ${drawn.map(([, element]) => element).join(', ')} }` : '';
  return block(`chain ${name}`, [head, ...rules.filter(({ numgen }) => !numgen).map(textOf), draw]);
}

function affinitySets({ natChains }: PortRules): string[] {
  const sets = natChains
    .flatMap(({ rules }) => rules.flatMap(({ matches = [] }) => matches))
    .flatMap((match) => {
      if (match.match !== 'recent' || match.seconds === undefined) return [];
      return block(`set ${match.list}`, [
        'type ipv4_addr',
        'size 65535',
        'flags dynamic,timeout',
        `timeout ${spanOf(match.seconds)}`,
      ]);
    });
  return [...new Set(sets)];
}

/** `1h30m`. */
function spanOf(seconds: number): string {
  const parts = { d: seconds / 86_400, h: (seconds / 3_600) % 24, m: (seconds / 60) % 60, s: seconds % 60 };
  return Object.entries(parts)
    .map(([unit, count]) => (count < 1 ? '' : `${Math.floor(count)}${unit}`))
    .join('');
}
