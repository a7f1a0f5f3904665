import { addressBits } from '../../model/api/cidr.ts';
import type { Match, Packet } from '../../model/views/packet.ts';
import type { Match as Condition, Rule } from '../components/kube-proxy/rules.ts';
import type { PacketFilter } from '../os/network/packet-filter.ts';
import { type Chains, type CniPart, chainsFor, type Line, type TableName } from './chains.ts';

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

export type Hook =
  | 'PREROUTING'
  | 'INPUT'
  | 'FORWARD'
  | 'OUTPUT'
  | 'POSTROUTING'
  | `${'PREROUTING' | 'OUTPUT'}-PRE-DNAT`;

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
  /** The addresses of the packet, as numbers. */
  private readonly source: number;
  private destination: number;
  mark = 0;
  /** What was drawn last. */
  private chance = 0;
  readonly host: FilterHost;
  private readonly chains: Chains;

  constructor(host: FilterHost, filter: PacketFilter | null, packet: Packet, chains = chainsFor(filter, host, packet)) {
    this.host = host;
    this.packet = packet;
    this.source = addressBits(packet.source);
    this.destination = addressBits(packet.destination);
    this.chains = chains;
  }

  /** Traverses a built-in chain and those that it jumps to. A packet that reaches its end is accepted. */
  through(table: TableName, hook: Hook): Verdict {
    const chain = this.chains.fixed?.[table].get(hook);
    return (chain !== undefined && this.follow(chain)) || 'ACCEPT';
  }

  protected follow(chain: number): Verdict | undefined {
    for (let line = this.chains.lines[chain]; line !== undefined; line = line.below) {
      if (!this.meets(line)) continue;
      const { met, next, jump } = line;
      const match = line.oneIn === undefined && line.numgen === undefined ? met : this.draw(line);
      if (match === undefined) continue;
      if (match !== met && match.missed) {
        this.matches.push(match);
        continue;
      }
      this.counted.push(line.text);
      if (jump === undefined) continue;
      if (next === undefined && jump === 'RETURN') return undefined;
      const before = this.matches.push(match);
      const verdict = next === undefined ? this.take(line, jump) : this.follow(next);
      if (verdict !== undefined) return verdict;
      // A chain that had nothing to say to the packet is not worth telling of.
      if (next !== undefined && this.matches.length === before) this.matches.pop();
      if (line.isGoto) return undefined;
    }
    return undefined;
  }

  private take(rule: Line, jump: string): Verdict | undefined {
    switch (jump) {
      case 'ACCEPT':
      case 'DROP':
      case 'REJECT':
        return jump;
      case 'MARK':
        if (rule.mark === 'set') this.mark |= bitOf(rule);
        else this.mark ^= bitOf(rule);
        return undefined;
      case 'MASQUERADE':
        if (rule.mark === 'clear') this.mark ^= bitOf(rule);
        this.isMasqueraded = true;
        this.isFullyRandom = rule.isFullyRandom === true;
        return 'ACCEPT';
      default:
        this.packet = { ...this.packet, destination: rule.toAddress, port: rule.toPort || this.packet.port };
        this.destination = rule.toBits;
        this.isTranslated = true;
        return 'ACCEPT';
    }
  }

  /** iptables draws for each rule, nftables once for a whole map, of which only the chosen element is told. */
  private draw({ rule, numgen, oneIn = 1 }: Line): Match | undefined {
    if (!numgen?.is) this.chance = this.host.draw();
    const drawn = this.chance;
    const below = numgen ? (numgen.is + 1) / numgen.mod : 1 / oneIn;
    if (drawn < below) return { rule, drawn, below };
    return numgen ? undefined : { rule, drawn, below, missed: true };
  }

  private meets(rule: Line): boolean {
    if (rule.protocol !== undefined && rule.protocol !== this.packet.protocol) return false;
    if (rule.port !== undefined && rule.port !== this.packet.port) return false;
    for (let range = rule.range; range !== undefined; range = range.and) {
      const address = range.isSource ? this.source : this.destination;
      if ((((address ^ range.base) & range.mask) === 0) !== range.isIn) return false;
    }
    if (rule.matches) for (const condition of rule.matches) if (!this.holds(condition)) return false;
    return true;
  }

  private holds(condition: Condition): boolean {
    const { source, destination, port } = this.packet;
    switch (condition.match) {
      case 'comment':
      case 'statistic':
      case 'port':
        return true;
      case 'mark':
        return ((this.mark & bitOf(condition)) !== 0) !== (condition.not === true);
      case 'addrtype':
        return this.host.isLocal(condition.side === 'dst' ? destination : source) !== (condition.not === true);
      case 'test':
        return condition.holds(this);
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

/** The bit of a packet's mark that is meant: kube-proxy's, unless another is named. */
const bitOf = ({ bit }: Pick<Rule, 'bit'>): number => (bit === undefined ? 0x4000 : Number(bit));
