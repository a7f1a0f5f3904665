import { bounded, Failure } from '../../failure.ts';
import { type Regex, regex, replaced } from '../../regex.ts';
import { format, textOf } from '../format.ts';
import { wordsOf } from '../io.ts';
import type { Node } from './parse.ts';

export type Value = string | number;

const FIELDS_MAX = 32_767;
const numberOf = (value: Value): number => (typeof value === 'number' ? value : Number.parseFloat(value) || 0);
const isNumeric = (value: Value): boolean => !Number.isNaN(Number(value));

const ARITHMETIC: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '^': (a, b) => a ** b,
};
const OF_A_NUMBER: Readonly<Record<string, (x: number) => number>> = {
  int: Math.trunc,
  sqrt: Math.sqrt,
  exp: Math.exp,
  log: Math.log,
  sin: Math.sin,
  cos: Math.cos,
};

/** Splits a text as awk does at this separator. */
export function split(text: string, separator: string): string[] {
  if (separator === ' ' || text === '') return wordsOf(text);
  if (separator.length <= 1) return text.split(separator);
  const cuts = regex(separator)
    .all(text)
    .filter(({ start, end }) => end > start);
  return [0, ...cuts.map(({ end }) => end)].map((from, n) => text.slice(from, cuts[n]?.start));
}

/** The variables of an awk program, its line, and what expressions come to with them. */
export class Values {
  readonly names = new Map<string, Value>(Object.entries({ FS: ' ', OFS: ' ', RS: '\n', ORS: '\n', NR: 0 }));
  private readonly arrays = new Map<string, Map<string, Value>>();
  /** The line, then its fields. */
  private fields: string[] = [''];

  constructor(private readonly random: () => number) {}

  get line(): string {
    return this.fields[0] as string;
  }

  set line(text: string) {
    this.fields = [text, ...split(text, this.setting('FS'))];
  }

  setting(name: string): string {
    return textOf(this.names.get(name) ?? '');
  }

  array(name: string): Map<string, Value> {
    const items = this.arrays.get(name) ?? new Map<string, Value>();
    this.arrays.set(name, items);
    return items;
  }

  text(node: Node | undefined): string {
    return node === undefined ? this.line : textOf(this.of(node));
  }

  key({ of }: Node): string {
    return of.map((part) => this.text(part)).join('\x1c');
  }

  holds(node: Node): boolean {
    return Number(this.of(node)) !== 0;
  }

  of(node: Node): Value {
    const [a, b, c] = node.of as [Node, Node, Node];
    switch (node.is) {
      case 'number':
        return Number(node.text);
      case 'text':
        return node.text;
      case 'regex':
        return Number(regex(node.text).test(this.line));
      case 'name':
        return node.text === 'NF' ? this.fields.length - 1 : (this.names.get(node.text) ?? '');
      case 'field':
        return this.fields[numberOf(this.of(a))] ?? '';
      case 'item':
        return this.array(node.text).get(this.key(node)) ?? this.assign(node, '');
      case 'group':
        return b ? this.key(node) : this.of(a);
      case 'call':
        return this.call(node);
      case '=':
        return this.assign(a, this.of(b));
      case '?':
        return this.of(this.holds(a) ? b : c);
      case '!':
        return Number(!this.holds(a));
      default:
        return this.binary(node.is, a, b);
    }
  }

  assign(target: Node | undefined, value: Value): Value {
    const index = target?.is === 'field' ? numberOf(this.key(target)) : 0;
    if (target?.is === 'item') this.array(target.text).set(this.key(target), value);
    else if (target?.text === 'NF') this.rebuild(numberOf(value));
    else if (target?.is === 'name') this.names.set(target.text, value);
    else if (index === 0) this.line = textOf(value);
    else {
      this.fields[index] = textOf(value);
      this.rebuild(this.fields.length - 1);
    }
    return value;
  }

  private rebuild(length: number): void {
    if (length > FIELDS_MAX) throw new Failure('too many fields');
    const fields = Array.from({ length }, (_, n) => this.fields[n + 1] ?? '');
    this.fields = [bounded(fields.join(this.setting('OFS'))), ...fields];
  }

  private binary(sign: string, a: Node, b: Node): Value {
    if (sign === '&&') return Number(this.holds(a) && this.holds(b));
    if (sign === '||') return Number(this.holds(a) || this.holds(b));
    if (sign === 'in') return Number(this.array(b.text).has(this.text(a)));
    if (sign === 'concat') return bounded(this.text(a) + this.text(b));
    if (sign.endsWith('~')) return Number(this.pattern(b).test(this.text(a)) === (sign === '~'));
    const both = [this.of(a), this.of(b)] as const;
    if (/[/%]/.test(sign) && numberOf(both[1]) === 0) throw new Failure('cmd. line:1: Division by zero');
    const computed = ARITHMETIC[sign]?.(numberOf(both[0]), numberOf(both[1]));
    if (computed !== undefined) return computed;
    const asNumbers = a.is !== 'text' && b.is !== 'text' && both.every(isNumeric);
    const [left = '', right = ''] = both.map((value) => (asNumbers ? numberOf(value) : textOf(value)));
    if (sign === '!=') return Number(left !== right);
    return Number(sign.includes(left === right ? '=' : left < right ? '<' : '>'));
  }

  private pattern(node: Node | undefined): Regex {
    return regex(node?.is === 'regex' ? node.text : this.text(node));
  }

  /** What `printf` and `sprintf` make of their arguments. */
  formatted([template, ...rest]: readonly Node[]): string {
    return bounded(
      format(
        this.text(template),
        rest.map((part) => this.of(part)),
      ),
    );
  }

  private call({ text: name, of }: Node): Value {
    const [a, b, c] = of;
    switch (name) {
      case 'length':
        return (a?.is === 'name' ? this.arrays.get(a.text)?.size : undefined) ?? this.text(a).length;
      case 'substr': {
        const from = Math.max(0, numberOf(this.text(b)) - 1);
        return this.text(a).slice(from, c && from + Math.max(0, numberOf(this.of(c))));
      }
      case 'index':
        return this.text(a).indexOf(this.text(b)) + 1;
      case 'split': {
        const parts = split(this.text(a), c?.is === 'regex' ? `(${c.text})` : c ? this.text(c) : this.setting('FS'));
        this.arrays.set(b?.text ?? '', new Map(parts.map((part, n) => [String(n + 1), part])));
        return parts.length;
      }
      case 'sub':
      case 'gsub':
        return this.substitute(this.pattern(a), this.text(b), c, name === 'sub' ? 1 : Infinity);
      case 'match': {
        const { start = -1, end = -2 } = this.pattern(b).find(this.text(a)) ?? {};
        this.names.set('RSTART', start + 1).set('RLENGTH', end - start);
        return start + 1;
      }
      case 'sprintf':
        return this.formatted(of);
      case 'tolower':
        return this.text(a).toLowerCase();
      case 'toupper':
        return this.text(a).toUpperCase();
      case 'rand':
        return this.random();
      default:
        return OF_A_NUMBER[name]?.(a ? numberOf(this.of(a)) : 0) ?? 0;
    }
  }

  private substitute(pattern: Regex, by: string, target: Node | undefined, most: number): number {
    const text = this.text(target);
    const matches = pattern.all(text).slice(0, most);
    const changed = replaced(text, matches, ({ groups: [all = ''] }) =>
      by.replace(/\\?&/g, (c) => (c === '&' ? all : '&')),
    );
    if (matches.length > 0) this.assign(target, changed);
    return matches.length;
  }
}
