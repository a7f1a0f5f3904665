/** Turns the texts of a machine's rules into the lines that packets follow. */
import type { RuleFact } from '../../../words/facts.ts';
import { fragmentsOf, rulesFor, sharedChains } from '../../components/kube-proxy/port-rules.ts';
import type { Rule } from '../../components/kube-proxy/rules.ts';
import type { EditedRules, IptablesTable, NftTable } from '../../os/network/edited-rules.ts';
import type { PacketFilter } from '../../os/network/packet-filter.ts';
import { type Chains, type Line, lineOf, type TableName } from '../chains.ts';
import { parseRule, wordsOfRule } from './iptables-rule.ts';
import { lineOfRule } from './iptables-tables.ts';
import { parseNftRule } from './nft-rule.ts';
import { PROXY_TABLE, priorityOf } from './nft-tables.ts';

/** A chain that hangs on a hook of the kernel. */
export interface BaseChain {
  /** In capitals. */
  readonly hook: string;
  readonly priority: number;
  readonly isNat: boolean;
  readonly chain: number;
  /** The number of a chain with one line that drops the packet, if that is its policy. */
  readonly policy: number | undefined;
}

export interface CompiledRules extends Chains {
  /** In the order in which a packet meets those of one hook. */
  readonly bases: readonly BaseChain[];
}

const compiled = new WeakMap<EditedRules, CompiledRules>();

/** `filter` only tells what kube-proxy's rules mean. */
export function compile(rules: EditedRules, filter: PacketFilter | null): CompiledRules {
  const known = compiled.get(rules);
  if (known) return known;
  const compiler = new Compiler();
  for (const table of rules.iptables) compiler.addIptables(table);
  for (const table of rules.nftables) compiler.addNftables(table, factsOf(filter));
  const bases = compiler.bases.sort((a, b) => a.priority - b.priority);
  const made = { lines: compiler.lines, numbers: { nat: new Map(), filter: new Map() }, bases };
  compiled.set(rules, made);
  return made;
}

/** The Services with endpoints, to none of which any chain of rules leads from a hook. */
export function lostServices(rules: EditedRules, filter: PacketFilter | null): string[] {
  if (filter === null) return [];
  const { lines, bases } = compile(rules, filter);
  const reached = new Set(bases.filter(({ isNat }) => isNat).map(({ chain }) => chain));
  const sending = new Set<string>();
  for (const chain of reached)
    for (let line = lines[chain]; line !== undefined; line = line.below) {
      if (line.next !== undefined) reached.add(line.next);
      if (line.jump === 'DNAT') sending.add(line.rule.chain);
    }
  const lost = fragmentsOf(filter).filter(
    (fragment) =>
      fragment.reachable.length > 0 &&
      !rulesFor(fragment, filter.config, filter.large).natChains.some(({ name }) => sending.has(name)),
  );
  return [...new Set(lost.map(({ port }) => port.name.split(':')[0] as string))];
}

/** What the rules of kube-proxy's table in nftables mean, by their lines. */
function factsOf(filter: PacketFilter | null): Map<string, RuleFact | undefined> {
  if (filter?.config.mode !== 'nftables') return new Map();
  const ports = fragmentsOf(filter).map((fragment) => rulesFor(fragment, filter.config));
  const chains = ports.flatMap((rules) => [...sharedChains(rules, filter.config), ...rules.natChains]);
  return new Map(chains.flatMap(({ name, rules }) => rules.map(({ nft }) => [`${name}: ${nft?.text}`, nft?.fact])));
}

const stopOf = ({ jump }: Rule): RuleFact | undefined =>
  jump === 'DROP' || jump === 'REJECT' ? { say: 'rule-stops', isRefused: jump === 'REJECT' } : undefined;

/** kube-proxy begins the comment of a Service's rule with the name of the Service. */
const isOfService = (chain: string, text: string): boolean =>
  chain.startsWith('KUBE-') && /--comment "[\w-]+\//.test(text);

/** The chains of kube-proxy in nftables that are shown as part of the filter table. */
const FILTERING_CHAIN = /^(firewall-|reject-chain$)|^[a-z-]+-check$/;

const PRIORITIES: Readonly<Record<string, number>> = { raw: -300, mangle: -150, filter: 0 };

class Compiler {
  readonly lines: (Line | undefined)[] = [];
  readonly bases: BaseChain[] = [];

  addIptables({ name: table, chains }: IptablesTable): void {
    const numberOf = this.numbering();
    const shownAs = table === 'nat' ? 'nat' : 'filter';
    for (const { name, policy, rules } of chains) {
      const parsed = rules.map((text): Rule => {
        const { rule } = parseRule(wordsOfRule(text));
        const fact = isOfService(name, text) ? undefined : stopOf(rule);
        return { ...rule, written: { text: lineOfRule(name, text), fact } };
      });
      this.setChain(shownAs, name, parsed, numberOf);
      if (policy === undefined) continue;
      this.bases.push({
        hook: name,
        priority: PRIORITIES[table] ?? (name === 'POSTROUTING' || name === 'INPUT' ? 100 : -100),
        isNat: table === 'nat',
        chain: numberOf(name),
        policy: policy === 'DROP' ? this.dropping(name, `-P ${name} DROP`) : undefined,
      });
    }
  }

  addNftables(table: NftTable, facts: ReadonlyMap<string, RuleFact | undefined>): void {
    const numberOf = this.numbering();
    const shown = (chain: string, text: string, rule: Rule): Rule => {
      const line = `${chain}: ${text}`;
      return { ...rule, written: { text: line, fact: facts.get(line) ?? stopOf(rule) } };
    };
    for (const { name, base, policy, rules } of table.chains) {
      const isNat = base ? base.type === 'nat' : table.name === PROXY_TABLE && !FILTERING_CHAIN.test(name);
      const shownAs = isNat ? 'nat' : 'filter';
      const parsed = rules.flatMap(({ text }) => {
        const { lines, elements } = parseNftRule(text, table);
        const map = lines[0]?.rule.jump ?? '';
        if (elements)
          this.setChain(
            shownAs,
            map,
            elements.map((one) => shown(map, one.text, one.rule)),
            numberOf,
          );
        return lines.map((one) => shown(name, one.text, one.rule));
      });
      this.setChain(shownAs, name, parsed, numberOf);
      if (base === undefined) continue;
      this.bases.push({
        hook: base.hook.toUpperCase(),
        priority: priorityOf(base.priority),
        isNat,
        chain: numberOf(name),
        policy: policy === 'drop' ? this.dropping(name, `${name}: policy drop`) : undefined,
      });
    }
  }

  /** Gives the chains of one table their numbers. */
  private numbering(): (chain: string) => number {
    const numbers = new Map<string, number>();
    return (chain) => {
      if (!numbers.has(chain)) numbers.set(chain, this.lines.push(undefined) - 1);
      return numbers.get(chain) as number;
    };
  }

  private setChain(table: TableName, name: string, rules: readonly Rule[], numberOf: (chain: string) => number): void {
    let first: Line | undefined;
    for (const rule of rules.toReversed()) first = lineOf(table, name, rule, numberOf, first);
    this.lines[numberOf(name)] = first;
  }

  private dropping(chain: string, text: string): number {
    const numberOf = this.numbering();
    this.setChain('filter', chain, [{ jump: 'DROP', written: { text, fact: stopOf({ jump: 'DROP' }) } }], numberOf);
    return numberOf(chain);
  }
}
