import { cidrContains } from '../api/cidr.ts';
import type { Match as Condition, Rule } from '../kube-proxy/rules.ts';
import type { PacketFilter } from '../network/packet-filter.ts';
import { type Chains, chainsFor, type CniPart, type Line, type TableName } from './chains.ts';
import type { Match, Packet } from './packet.ts';

/** What the filter of a machine asks of the machine. */
export interface FilterHost extends CniPart {
  /** Whether the machine itself has the address. */
  isLocal(address: string): boolean;
  /** The next number in [0, 1), for `statistic`. */
  draw(): number;
  /** Whether that source is on the list of a `recent` match since at most so many seconds. */
  isRecent(list: string, source: string, seconds: number): boolean;
  remember(list: string, source: string): void;
}

export type Verdict = 'ACCEPT' | 'DROP' | 'REJECT';

type Hook = 'PREROUTING' | 'INPUT' | 'FORWARD' | 'OUTPUT' | 'POSTROUTING' | `${'PREROUTING' | 'OUTPUT'}-PRE-DNAT`;

/** What was drawn on the way to a match. */
type Drawn = Omit<Match, 'rule'>;
const NOTHING_DRAWN: Drawn = {};

/** The first packet of a connection on its way through the filter of one machine: the later ones go as it went. */
export class Passage {
  packet: Packet;
  isTranslated = false;
  /** Whether it takes the machine's own address when it leaves, and any port of it. */
  isMasqueraded = false;
  isFullyRandom = false;
  readonly matches: Match[] = [];
  /** Texts of all rules that it has matched, also of those that made no difference. */
  readonly counted: string[] = [];
  private mark = 0;
  /** What `numgen` has drawn last. */
  private chance = 0;
  private readonly host: FilterHost;
  private readonly chains: Chains;

  constructor(host: FilterHost, filter: PacketFilter | null, packet: Packet) {
    this.host = host;
    this.packet = packet;
    this.chains = chainsFor(filter, host, packet);
  }

  /** Goes through a built-in chain and those that it leads to; whoever comes to its end is let through. */
  through(table: TableName, hook: Hook): Verdict {
    return this.follow(table, hook) ?? 'ACCEPT';
  }

  private follow(table: TableName, chain: string): Verdict | undefined {
    for (const { rule, met } of this.chains[table].get(chain) ?? NO_LINES) {
      const drawn = this.meets(rule);
      if (drawn === undefined) continue;
      if (!drawn.missed) this.counted.push(met.rule.text);
      if (rule.jump === undefined) continue;
      if (rule.jump === 'RETURN') return undefined;
      this.matches.push(drawn === NOTHING_DRAWN ? met : { rule: met.rule, ...drawn });
      if (drawn.missed) continue;
      const before = this.matches.length;
      const verdict = this.take(table, rule, rule.jump);
      if (verdict !== undefined) return verdict;
      // A chain that had nothing to say to the packet is not worth telling of.
      if (this.matches.length === before && rule.jump !== 'MARK') this.matches.pop();
    }
    return undefined;
  }

  private take(table: TableName, rule: Rule, jump: string): Verdict | undefined {
    switch (jump) {
      case 'ACCEPT':
      case 'DROP':
      case 'REJECT':
        return jump;
      case 'MARK':
        if (rule.mark === 'set') this.mark |= bitOf(rule);
        else this.mark &= ~bitOf(rule);
        return undefined;
      case 'MASQUERADE':
        this.isMasqueraded = true;
        this.isFullyRandom = rule.isFullyRandom === true;
        return 'ACCEPT';
      case 'DNAT': {
        const [destination = '', port] = (rule.to as string).split(':');
        this.packet = { ...this.packet, destination, port: Number(port) };
        this.isTranslated = true;
        return 'ACCEPT';
      }
      default:
        return this.follow(table, jump);
    }
  }

  /** What was drawn when all conditions hold; undefined when one does not. */
  private meets(rule: Rule): Drawn | undefined {
    const { source, destination, protocol } = this.packet;
    if (rule.protocol !== undefined && rule.protocol !== protocol) return undefined;
    if (rule.destination !== undefined && !isIn(rule.destination, destination)) return undefined;
    if (rule.source !== undefined && !isIn(rule.source, source)) return undefined;
    if (rule.notSource !== undefined && isIn(rule.notSource, source)) return undefined;
    if (rule.notDestination !== undefined && isIn(rule.notDestination, destination)) return undefined;
    if (rule.notSources?.some((range) => isIn(range, source))) return undefined;
    if (rule.numgen !== undefined) {
      const { mod, is } = rule.numgen;
      if (is === 0) this.chance = this.host.draw();
      return this.chance < (is + 1) / mod ? { drawn: this.chance, below: (is + 1) / mod } : undefined;
    }
    let drawn = NOTHING_DRAWN;
    for (const condition of rule.matches ?? []) {
      if (condition.match === 'statistic') {
        const [chance, below] = [this.host.draw(), 1 / condition.oneIn];
        drawn = chance < below ? { drawn: chance, below } : { drawn: chance, below, missed: true };
      } else if (!this.holds(condition)) return undefined;
    }
    return drawn;
  }

  private holds(condition: Exclude<Condition, { match: 'statistic' }>): boolean {
    const { source, destination, protocol, port } = this.packet;
    switch (condition.match) {
      case 'comment':
        return true;
      case 'port':
        return condition.protocol === protocol && (condition.dport === undefined || condition.dport === port);
      case 'mark':
        return ((this.mark & bitOf(condition)) !== 0) !== (condition.not === true);
      case 'addrtype':
        return this.host.isLocal(condition.side === 'dst' ? destination : source) !== (condition.not === true);
      case 'multiport':
        return condition.dport === port;
      case 'conntrack': {
        const { states } = condition;
        const isOne = states.includes('NEW') || (this.isTranslated && states.includes('DNAT'));
        return isOne !== (condition.not === true);
      }
      case 'recent':
        if (condition.seconds !== undefined) return this.host.isRecent(condition.list, source, condition.seconds);
        this.host.remember(condition.list, source);
        return true;
    }
  }
}

const NO_LINES: readonly Line[] = [];

/** The bit of a packet's mark that is meant: kube-proxy's, unless another is named. */
const bitOf = ({ bit }: Pick<Rule, 'bit'>): number => (bit === undefined ? 0x4000 : Number(bit));

const isIn = (range: string, address: string): boolean =>
  range.includes('/') ? cidrContains(range, address) : range === address;
