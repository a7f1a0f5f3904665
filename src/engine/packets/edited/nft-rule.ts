/** Reads one rule of nftables. */
import { cidrContains } from '../../../model/api/cidr.ts';
import type { Bit, Match, Rule, SeenPacket } from '../../components/kube-proxy/rules.ts';
import { isIPv4 } from '../../components/kube-proxy/startup/validation.ts';
import type { NftSet, NftTable } from '../../os/network/edited-rules.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { checkDevice, hasState, isInRange, isOverDevice, portOf, RuleError, test } from './conditions.ts';
import { itemsOf, wordsIn } from './nft-syntax.ts';

/** A rule, or one element of a verdict map, with the text by which it is shown. */
export interface NftLine {
  readonly text: string;
  readonly rule: Rule;
}

export interface ParsedNftRule {
  readonly lines: readonly NftLine[];
  /** The elements of the verdict map that the rule looks a packet up in. Its line jumps to them as to a chain. */
  readonly elements?: readonly NftLine[];
  /** The chains that it can lead to, and the sets that it reads, the latter with `@`. */
  readonly uses: readonly string[];
}

export const NO_SUCH = 'No such file or directory';

/** Makes the question whether a part of a packet has a value. Throws if that is no value for it. */
type Selector = (value: string) => (seen: SeenPacket) => boolean;

const notUnderstood = (what: string): NotModelled => new NotModelled(`"${what}" in a rule of nftables`);

const address =
  (side: 'source' | 'destination'): Selector =>
  (value) => {
    if (!isIPv4(value.replace(/\/([12]?\d|3[0-2])$/, ''))) throw notUnderstood(value);
    return ({ packet }) => cidrContains(value, packet[side]);
  };

const port =
  (side: 'port' | 'sourcePort', protocol?: string): Selector =>
  (value) => {
    const ends = value.split('-').map(portOf);
    if (ends.includes(undefined)) throw new RuleError('Service out of range');
    const range = ends.join('-');
    return ({ packet }) => (protocol ?? packet.protocol) === packet.protocol && isInRange(range, packet[side]);
  };

const oneOf =
  (values: RegExp, holds: (seen: SeenPacket, value: string) => boolean): Selector =>
  (value) => {
    if (!values.test(value)) throw notUnderstood(value);
    return (seen) => holds(seen, value);
  };

const device =
  (side: 'source' | 'destination'): Selector =>
  (value) => {
    const name = value.replaceAll('"', '');
    checkDevice(name);
    return (seen) => isOverDevice(seen, seen.packet[side], name);
  };

const protocol = oneOf(/^(tcp|udp|sctp|icmp)$/, ({ packet }, value) => packet.protocol === value);

const SELECTORS = new Map<string, Selector>([
  ['ip saddr', address('source')],
  ['ip daddr', address('destination')],
  ['ip protocol', protocol],
  ['meta l4proto', protocol],
  ['th dport', port('port')],
  ['th sport', port('sourcePort')],
  ...['tcp', 'udp', 'sctp'].flatMap((name): [string, Selector][] => [
    [`${name} dport`, port('port', name)],
    [`${name} sport`, port('sourcePort', name)],
  ]),
  ['icmp type', oneOf(/^echo-(request|reply)$/, ({ isReply = false }, value) => isReply === (value === 'echo-reply'))],
  [
    'ct state',
    oneOf(/^(new|established|related|invalid|untracked)$/, (seen, value) => hasState(seen, value.toUpperCase())),
  ],
  ['ct status', oneOf(/^dnat$/, ({ isTranslated }) => isTranslated)],
  ['fib saddr type', oneOf(/^local$/, ({ host, packet }) => host.isLocal(packet.source))],
  ['fib daddr type', oneOf(/^local$/, ({ host, packet }) => host.isLocal(packet.destination))],
  ['iif', device('source')],
  ['iifname', device('source')],
  ['oif', device('destination')],
  ['oifname', device('destination')],
]);

const VERDICTS = new Map(['accept', 'drop', 'return'].map((verdict) => [verdict, verdict.toUpperCase()]));

/** Throws a `RuleError` or `NotModelled`. */
export function parseNftRule(text: string, table: NftTable): ParsedNftRule {
  return new RuleReader(text, table).read();
}

type MapKind = 'vmap' | 'map';

class RuleReader {
  private readonly words: string[];
  private readonly matches: Match[] = [];
  private readonly uses: string[] = [];

  constructor(
    private readonly text: string,
    private readonly table: NftTable,
  ) {
    this.words = withoutComment(wordsIn(text));
  }

  read(): ParsedNftRule {
    const { words, matches, uses, text } = this;
    while (words.length > 0) {
      if (this.take('numgen random mod')) return this.draw('vmap');
      if (this.take('dnat ip to numgen random mod') || this.take('dnat ip addr . port to numgen random mod'))
        return this.draw('map');
      const selectors = this.selectors();
      if (selectors.length > 0 && this.take('vmap')) return this.lookUp(selectors);
      if (selectors.length > 0) this.compare(selectors);
      else if (!this.statement()) break;
    }
    const action = words.length > 0 ? this.action(words) : {};
    return { lines: [{ text, rule: { ...action, matches } }], uses };
  }

  /** Takes these words if they come next. */
  private take(phrase: string): boolean {
    const wanted = phrase.split(' ');
    return wanted.every((word, at) => this.words[at] === word) && this.words.splice(0, wanted.length).length > 0;
  }

  /** One selector, or several that are joined by dots. */
  private selectors(): string[] {
    const name = [...SELECTORS.keys()].find((one) => this.take(one));
    if (name === undefined) return [];
    return this.take('.') ? [name, ...this.selectors()] : [name];
  }

  private setNamed(word: string): NftSet {
    const set = this.table.sets.find(({ name }) => `@${name}` === word);
    if (set === undefined) throw new RuleError(NO_SUCH);
    this.uses.push(word);
    return set;
  }

  private compare(selectors: readonly string[]): void {
    const isNegated = this.take('!=');
    this.take('==');
    const word = this.words.shift();
    if (word === undefined) throw new RuleError('syntax error, unexpected newline');
    // A field of a protocol's header matches only packets of that protocol, also where the value is negated.
    const implied = /^(tcp|udp|sctp|icmp) /.exec(selectors[0] as string)?.[1];
    if (implied) this.matches.push(test(protocol(implied)));
    const set = word.startsWith('@') ? this.setNamed(word) : undefined;
    if (set?.properties.some((line) => /^flags .*dynamic/.test(line))) {
      if (isNegated || selectors.join() !== 'ip saddr') throw notUnderstood(word);
      this.matches.push({ match: 'recent', list: set.name, seconds: timeoutOf(set) });
      return;
    }
    const values = set?.elements ?? (word.startsWith('{') ? itemsOf(word) : word.split(','));
    const questions = values.map((value) => questionFor(selectors, withoutComment(wordsIn(value))));
    this.matches.push(test((seen) => questions.some((holds) => holds(seen)), isNegated));
  }

  /** Takes a statement after which the rule goes on. */
  private statement(): boolean {
    const { words, matches } = this;
    if (this.take('counter')) {
      if (words[0] === 'packets') words.splice(0, 4);
    } else if (this.take('meta mark &')) {
      const [mask = '', operator, mark] = words.splice(0, 3);
      if (operator !== '==' && operator !== '!=') throw notUnderstood(`meta mark & ${mask} ${operator}`);
      matches.push(test((seen) => (seen.mark & Number(mask)) === (Number(mark) | 0), operator === '!='));
    } else if (words[0] === 'update' && words[2] === '{ ip saddr }') {
      matches.push({ match: 'recent', list: this.setNamed(words.splice(0, 3)[1] as string).name });
    } else return false;
    return true;
  }

  /** What ends a rule. */
  private action(words: readonly string[]): Rule {
    const phrase = words.join(' ');
    const [verb = '', name = ''] = words;
    const verdict = VERDICTS.get(phrase);
    if (verdict) return { jump: verdict };
    if (/^(jump|goto)$/.test(verb) && words.length === 2) {
      const chain = this.table.chains.find((one) => one.name === name);
      if (chain === undefined) throw new RuleError(NO_SUCH);
      if (chain.base) throw new RuleError('Operation not supported');
      this.uses.push(name);
      return { jump: name, isGoto: verb === 'goto' };
    }
    if (/^reject( with (tcp reset|icmpx? (type )?port-unreachable))?$/.test(phrase)) return { jump: 'REJECT' };
    if (/^masquerade( fully-random)?$/.test(phrase)) return { jump: 'MASQUERADE', isFullyRandom: name !== '' };
    const to = /^dnat (?:ip )?to (\S+)$/.exec(phrase)?.[1];
    if (to && isIPv4(to.replace(/:\d+$/, ''))) return { jump: 'DNAT', to };
    const [, operator, bit] = /^meta mark set meta mark ([|^]) (0x[\da-f]+)$/.exec(phrase) ?? [];
    if (bit) return { jump: 'MARK', mark: operator === '|' ? 'set' : 'clear', bit: bit as Bit };
    const cleared = /^meta mark set meta mark \^ (0x[\da-f]+) masquerade fully-random$/.exec(phrase)?.[1];
    if (cleared) return { jump: 'MASQUERADE', isFullyRandom: true, mark: 'clear', bit: cleared as Bit };
    throw notUnderstood(phrase);
  }

  /** The map that ends the rule: each key with its verdict, or with the address and port of a DNAT. */
  private entries(kind: MapKind = 'vmap'): { text: string; key: string[]; action: Rule }[] {
    const [word = '', ...rest] = this.words;
    if (rest.length > 0 || !/^[@{]/.test(word)) throw notUnderstood(`${kind} ${this.words.join(' ')}`);
    return (word.startsWith('@') ? this.setNamed(word).elements : itemsOf(word)).map((text) => {
      const words = withoutComment(wordsIn(text));
      const colon = words.indexOf(':');
      const value = words.slice(colon + 1);
      const action = this.action(kind === 'vmap' ? value : ['dnat', 'to', value.join(' ').replace(' . ', ':')]);
      return { text, key: words.slice(0, colon), action };
    });
  }

  private lookUp(selectors: readonly string[]): ParsedNftRule {
    const { text, matches, uses } = this;
    const elements = this.entries().map(({ text: element, key, action }) => ({
      text: element,
      rule: { ...action, matches: [test(questionFor(selectors, key))] },
    }));
    const [map = ''] = this.words;
    if (map.startsWith('@')) return { lines: [{ text, rule: { matches, jump: map } }], elements, uses };
    const lines = elements.map(({ rule }) => ({ text, rule: { ...rule, matches: [...matches, ...rule.matches] } }));
    return { lines, uses };
  }

  /** One number is drawn, and each element is a line of its own. */
  private draw(kind: MapKind): ParsedNftRule {
    const mod = Number(this.words.shift());
    const entries = this.take(kind) ? this.entries(kind) : [];
    if (entries.length !== mod || entries.some(({ key }, at) => key.join() !== String(at)))
      throw notUnderstood('numgen without a verdict for each number');
    const before = kind === 'map' ? this.text.slice(0, this.text.indexOf('numgen')) : '';
    const lines = entries.map(({ text, action }, is) => ({
      text: `${before}numgen random mod ${mod} ${kind} { ${text} }`,
      rule: { ...action, matches: this.matches, numgen: { mod, is } },
    }));
    return { lines, uses: this.uses };
  }
}

/** `key` has a value for each selector, with dots between them. */
function questionFor(selectors: readonly string[], key: readonly string[]): (seen: SeenPacket) => boolean {
  const values = key.filter((word) => word !== '.');
  if (values.length !== selectors.length) throw notUnderstood(key.join(' '));
  const questions = selectors.map((name, at) => (SELECTORS.get(name) as Selector)(values[at] as string));
  return (seen) => questions.every((holds) => holds(seen));
}

export const withoutComment = (words: readonly string[]): string[] =>
  words.filter((word, at) => word !== 'comment' && words[at - 1] !== 'comment');

const SECONDS: Readonly<Record<string, number>> = { d: 86_400, h: 3_600, m: 60, s: 1 };

function timeoutOf({ properties }: NftSet): number {
  const span = properties.find((line) => line.startsWith('timeout ')) ?? '';
  const parts = [...span.matchAll(/(\d+)([dhms])/g)];
  return parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (SECONDS[unit] ?? 0), 0) || Infinity;
}
