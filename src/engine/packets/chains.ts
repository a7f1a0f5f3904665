import { nodeTables, ruleText } from '../kube-proxy/iptables-save.ts';
import { fixedNftChains } from '../kube-proxy/nftables-table.ts';
import { rulesFor, sharedChains } from '../kube-proxy/port-rules.ts';
import { type Chain, DEFAULT_RULE_CONFIG, type Rule } from '../kube-proxy/rules.ts';
import { type ProxyNode, serviceFragments } from '../network/fragments.ts';
import type { PacketFilter, ServiceRules } from '../network/packet-filter.ts';
import { fixedCniChains } from './cni-rules.ts';
import { meaningOf } from './meaning.ts';
import type { Match, Packet, ToldRule } from './packet.ts';

export type TableName = ToldRule['table'];

/** A rule at its place, with all fields present: packets meet millions of them. */
export interface Line {
  readonly rule: Rule;
  /** That it has matched. */
  readonly met: Match;
}

/** Chains by name, as far as they can concern one packet. */
export type Chains = Readonly<Record<TableName, ReadonlyMap<string, readonly Line[]>>>;

/** What the CNI plugins have to do with a packet. */
export interface CniPart {
  /** Range of all pods; empty as long as the machine has no CNI configuration. */
  readonly podSubnet: string;
  /** The chains of pods that take this port of the machine. */
  hostPortsAt(port: number): readonly Chain[];
}

/** A chain in a table; the kernel finds a base chain of nftables under its hook. */
type Placed = Chain & { readonly table: TableName; readonly under?: string };

/**
 * The chains of a machine's packet filter for one packet: rules of Services that neither its address nor its port belongs
 * to could never match, and are left out.
 */
export function chainsFor(filter: PacketFilter | null, cni: CniPart, { destination, port }: Packet): Chains {
  let chains = fixedChains(filter, cni.podSubnet);
  if (filter !== null) {
    const { services } = filter;
    const keys = [...services.keysBy('address', destination), ...services.keysBy('port', String(port))];
    // Each goes in front, and iptables-save has them by name.
    for (const key of keys.length > 1 ? [...new Set(keys)].sort().reverse() : keys)
      chains = withService(chains, filter, services.get(key) as ServiceRules);
  }
  const hostPorts = cni.hostPortsAt(port);
  return hostPorts.length === 0 ? chains : withChains(chains, hostPorts.map(inTable('nat')));
}

const inTable = (table: TableName) => (chain: Chain): Placed => ({ ...chain, table });

const extended = new WeakMap<Chains, WeakMap<ServiceRules, { large: boolean; chains: Chains }>>();

function withService(others: Chains, { node, config, large }: PacketFilter, written: ServiceRules): Chains {
  const known = extended.get(others)?.get(written);
  if (known?.large === large) return known.chains;
  const own = serviceFragments(written.service, written.slices, node).flatMap((fragment) => {
    const rules = rulesFor(fragment, config, large);
    const chains = rules.natChains.map((chain) => inTable(chain.name.startsWith('firewall-') ? 'filter' : 'nat')(chain));
    return [...sharedChains(rules, config), ...chains];
  });
  const chains = withChains(others, own);
  extended.set(others, (extended.get(others) ?? new WeakMap()).set(written, { large, chains }));
  return chains;
}

/** With these rules in front of those that their chains have already. */
function withChains(others: Chains, added: readonly Placed[]): Chains {
  const chains = { nat: new Map(others.nat), filter: new Map(others.filter) };
  for (const { table, name, rules, under = name } of added.toReversed())
    chains[table].set(under, [...rules.map((rule) => lineOf(table, name, rule)), ...(chains[table].get(under) ?? [])]);
  return chains;
}

function lineOf(table: TableName, chain: string, rule: Rule): Line {
  const fact = Object.freeze(rule.nft?.fact ?? meaningOf(chain, rule));
  const met = Object.freeze({ rule: Object.freeze({ table, chain, text: ruleText(chain, rule), fact }) });
  const { source, notSource, notSources, destination, notDestination, protocol, numgen } = rule;
  const { jump, to, mark, bit, isFullyRandom } = rule;
  const matches = rule.matches?.filter(({ match }) => match !== 'comment') ?? [];
  return { met, rule: { source, notSource, notSources, destination, notDestination, protocol, numgen, matches, jump, to, mark, bit, isFullyRandom } };
}

const fixedOf = new WeakMap<ProxyNode, Map<string, Chains>>();
const NOBODY: ProxyNode = { name: '', ip: '', zone: '' };

/** What is there without any Service. */
function fixedChains(filter: PacketFilter | null, podSubnet: string): Chains {
  const node = filter?.node ?? NOBODY;
  const known = fixedOf.get(node)?.get(podSubnet);
  if (known !== undefined) return known;
  const config = filter?.config ?? DEFAULT_RULE_CONFIG;
  const cni = podSubnet === '' ? [] : fixedCniChains(podSubnet);
  const isNft = filter !== null && config.mode === 'nftables';
  const tables = nodeTables([], { config, node, proxy: filter !== null && !isNft, kubelet: true, cni });
  const ofNft = (isNft ? fixedNftChains(filter) : []).flatMap((chain): Placed[] =>
    chain.hook ? [{ ...chain, table: chain.hook[0], under: chain.hook[1] }] : [inTable('nat')(chain), inTable('filter')(chain)]);
  const ofIptables = tables.flatMap(({ name, builtin, chains }) => [...builtin, ...chains].map(inTable(name)));
  const fixed = withChains({ nat: new Map(), filter: new Map() }, [...ofNft, ...ofIptables]);
  fixedOf.set(node, (fixedOf.get(node) ?? new Map()).set(podSubnet, fixed));
  return fixed;
}
