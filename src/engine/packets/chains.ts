import { addressBits } from '../../model/api/cidr.ts';
import { onceForText } from '../../model/once-for-each.ts';
import type { Match, Packet, ToldRule } from '../../model/views/packet.ts';
import { nodeTables, ruleText } from '../components/kube-proxy/iptables-save.ts';
import { masqueradeSets } from '../components/kube-proxy/nftables-rules.ts';
import { fixedNftChains } from '../components/kube-proxy/nftables-table.ts';
import { rulesFor, sharedChains } from '../components/kube-proxy/port-rules.ts';
import { type Chain, type Match as Condition, DEFAULT_RULE_CONFIG, type Rule } from '../components/kube-proxy/rules.ts';
import { type ProxyNode, serviceFragments } from '../os/network/fragments.ts';
import type { PacketFilter, ServiceRules } from '../os/network/packet-filter.ts';
import { fixedCniChains } from './cni-rules.ts';
import { meaningOf } from './meaning.ts';

export type TableName = ToldRule['table'];

/** A rule at its place, with all fields present and nothing left to look up: packets meet millions of them. */
export interface Line
  extends Pick<Rule, 'protocol' | 'numgen' | 'matches' | 'jump' | 'mark' | 'bit' | 'isFullyRandom' | 'isGoto'> {
  /** The rule after it in its chain. */
  readonly below: Line | undefined;
  readonly range: Range | undefined;
  /** Of its `port` match, which is not among `matches`. */
  readonly port: number | undefined;
  readonly rule: ToldRule;
  /** That it has matched. */
  readonly met: Match;
  readonly text: string;
  /** Number of the chain that it jumps to. */
  readonly next: number | undefined;
  /** Of its `statistic` match, which is not among `matches`. */
  readonly oneIn: number | undefined;
  /** Where its DNAT leads. */
  readonly toAddress: string;
  readonly toBits: number;
  readonly toPort: number;
}

/** That an address of the packet is in a range, or is not; `and` has to hold too. */
interface Range {
  readonly isSource: boolean;
  readonly isIn: boolean;
  readonly base: number;
  readonly mask: number;
  readonly and: Range | undefined;
}

type Numbers = Readonly<Record<TableName, ReadonlyMap<string, number>>>;

/** Chains by number, as far as they can concern one packet. */
export interface Chains {
  /** The first rule of each. */
  readonly lines: readonly (Line | undefined)[];
  readonly numbers: Numbers;
  /** Those of the chains that are there without any Service: the same for all packets. */
  readonly fixed?: Numbers;
}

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
    const byAddress = services.keysBy('address', destination);
    const byPort = services.keysBy('port', String(port));
    const either = byAddress.size > 0 ? byAddress : byPort;
    // Each goes in front, and iptables-save has them by name.
    const keys = byAddress.size + byPort.size > 1 ? [...new Set([...byAddress, ...byPort])].sort().reverse() : either;
    for (const key of keys) chains = withService(chains, filter, services.get(key) as ServiceRules);
  }
  const hostPorts = cni.hostPortsAt(port);
  return hostPorts.length === 0 ? chains : withChains(chains, hostPorts.map(inTable('nat')));
}

const inTable =
  (table: TableName) =>
  (chain: Chain): Placed => ({ ...chain, table });

const extended = new WeakMap<Chains, WeakMap<ServiceRules, { large: boolean; chains: Chains }>>();

function withService(others: Chains, { node, config, large }: PacketFilter, written: ServiceRules): Chains {
  const known = extended.get(others)?.get(written);
  if (known?.large === large) return known.chains;
  const own = serviceFragments(written.service, written.slices, node).flatMap((fragment) => {
    const rules = rulesFor(fragment, config, large);
    const chains = rules.natChains.map((chain) =>
      inTable(chain.name.startsWith('firewall-') ? 'filter' : 'nat')(chain),
    );
    return [
      ...sharedChains(rules, config),
      ...masqueradeSets(fragment, config, node.name).map(inTable('nat')),
      ...chains,
    ];
  });
  const chains = withChains(others, own);
  extended.set(others, (extended.get(others) ?? new WeakMap()).set(written, { large, chains }));
  return chains;
}

/** With these rules in front of those that their chains have already. */
function withChains(others: Chains, added: readonly Placed[]): Chains {
  const numbers = { nat: new Map(others.numbers.nat), filter: new Map(others.numbers.filter) };
  const lines = [...others.lines];
  for (const { table, name, rules, under = name } of added.toReversed()) {
    const numberOf = (chain: string): number => {
      if (!numbers[table].has(chain)) numbers[table].set(chain, lines.push(undefined) - 1);
      return numbers[table].get(chain) as number;
    };
    const at = numberOf(under);
    lines[at] = rules
      .filter(canMatch)
      .reduceRight((below, rule) => lineOf(table, name, rule, numberOf, below), lines[at]);
  }
  return { lines, numbers, fixed: others.fixed ?? numbers };
}

/** Only the first packet of a connection is followed: it is never established, and never invalid. */
const canMatch = ({ matches = [] }: Rule): boolean =>
  matches.every((one) => one.match !== 'conntrack' || one.not || /NEW|DNAT/.test(one.states));

/** Whether a condition needs no look at each packet: it always holds, or has a field of its own in a line. */
const isSettled = (one: Condition): boolean =>
  one.match === 'conntrack' ? one.states === 'NEW' && !one.not : ['comment', 'statistic', 'port'].includes(one.match);

/** A rule's counter is found faster by the very same text than by an equal one. */
const shared = onceForText((text) => text);

/** Texts of the source are compared by identity, computed ones letter by letter. */
const PROTOCOLS = ['tcp', 'udp'];
export const TARGETS = new Set(['ACCEPT', 'DROP', 'REJECT', 'RETURN', 'MARK', 'MASQUERADE', 'DNAT']);

export function lineOf(
  table: TableName,
  chain: string,
  rule: Rule,
  numberOf: (chain: string) => number,
  below: Line | undefined,
): Line {
  const fact = Object.freeze((rule.written ?? rule.nft)?.fact ?? meaningOf(chain, rule));
  const text = shared(ruleText(chain, rule));
  const told = Object.freeze({ table, chain, text, fact });
  const ofPort = rule.matches?.find((one) => one.match === 'port');
  const { protocol = ofPort?.protocol, numgen, jump, mark, bit, isFullyRandom, isGoto } = rule;
  const matches = rule.matches?.filter((one) => !isSettled(one));
  const [toAddress = '', toPort = 0] = rule.to?.split(':') ?? [];
  return {
    below,
    range: rangeOf(rule),
    port: ofPort?.dport,
    protocol: PROTOCOLS.find((one) => one === protocol) ?? protocol,
    numgen,
    matches: matches?.length ? matches : undefined,
    oneIn: rule.matches?.find((one) => one.match === 'statistic')?.oneIn,
    rule: told,
    met: Object.freeze({ rule: told }),
    text,
    jump,
    next: jump === undefined || TARGETS.has(jump) ? undefined : numberOf(jump),
    toAddress,
    toBits: addressBits(toAddress),
    toPort: Number(toPort),
    mark,
    bit,
    isFullyRandom,
    isGoto,
  };
}

function rangeOf({ source, notSource, notSources = [], destination, notDestination }: Rule): Range | undefined {
  let range: Range | undefined;
  const add = (cidr: string | undefined, isSource: boolean, isIn: boolean): void => {
    if (cidr === undefined) return;
    const [address = '', length = 32] = cidr.split('/');
    range = { isSource, isIn, base: addressBits(address), mask: -(2 ** (32 - Number(length))) | 0, and: range };
  };
  add(source, true, true);
  for (const cidr of [notSource, ...notSources]) add(cidr, true, false);
  add(destination, false, true);
  add(notDestination, false, false);
  return range;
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
    chain.hook
      ? [{ ...chain, table: chain.hook[0], under: chain.hook[1] }]
      : [inTable('nat')(chain), inTable('filter')(chain)],
  );
  const ofIptables = tables.flatMap(({ name, builtin, chains }) => [...builtin, ...chains].map(inTable(name)));
  const fixed = withChains({ lines: [], numbers: { nat: new Map(), filter: new Map() } }, [...ofNft, ...ofIptables]);
  fixedOf.set(node, (fixedOf.get(node) ?? new Map()).set(podSubnet, fixed));
  return fixed;
}
