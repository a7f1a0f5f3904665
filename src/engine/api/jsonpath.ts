import { goJson } from './go-json.ts';
import { goValue } from './go-value.ts';

/** A template such as `{range .items[*]}{.metadata.name}{"\n"}{end}`, read. */
export type JsonPath = readonly Node[];

type Node =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'field' | 'identifier'; readonly name: string }
  | { readonly type: 'literal'; readonly value: number | boolean }
  | { readonly type: 'wildcard' | 'recursive' }
  | {
      readonly type: 'array';
      readonly from?: number;
      readonly to?: number;
      readonly step?: number;
      readonly isOne: boolean;
    }
  | { readonly type: 'union'; readonly parts: readonly (readonly Node[])[] }
  | {
      readonly type: 'filter';
      readonly left: readonly Node[];
      readonly operator: string;
      readonly right: readonly Node[];
    }
  | { readonly type: 'list'; readonly nodes: readonly Node[] };

export class JsonPathError extends Error {}

/** Source: staging/src/k8s.io/client-go/util/jsonpath/parser.go */
export function parseJsonPath(text: string): JsonPath {
  const root: Node[] = [];
  for (let at = 0; at < text.length; ) {
    const open = text.indexOf('{', at);
    if (open !== at) root.push({ type: 'text', text: text.slice(at, open < 0 ? text.length : open) });
    if (open < 0) break;
    const parser = new ActionParser(text, open + 1);
    root.push({ type: 'list', nodes: parser.parse() });
    at = parser.at;
  }
  return root;
}

const TERMINATORS = ' \t\r\n.,[]$@{}';
const SLICE = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/;

/** What stands between braces. */
class ActionParser {
  constructor(
    private readonly text: string,
    public at: number,
  ) {}

  parse(): Node[] {
    const nodes: Node[] = [];
    const { text } = this;
    for (;;) {
      const c = text.charAt(this.at);
      if (c === '' || c === '\n' || c === '\r') throw new JsonPathError('unclosed action');
      if (c === '}') {
        this.at++;
        return nodes;
      }
      if (text.startsWith('[?(', this.at)) nodes.push(this.filter());
      else if (text.startsWith('..', this.at)) {
        if (nodes.at(-1)?.type === 'recursive') throw new JsonPathError('invalid multiple recursive descent');
        nodes.push({ type: 'recursive' });
        this.at += /[\w]/.test(text.charAt(this.at + 2)) ? 1 : 2;
        if (text.charAt(this.at) === '.' && text.charAt(this.at - 1) === '.') nodes.push(this.field());
      } else if (c === ' ' || c === '@' || c === '$') this.at++;
      else if (c === '[') nodes.push(...this.array());
      else if (c === '"' || c === "'") nodes.push({ type: 'text', text: this.quoted(c) });
      else if (c === '.') nodes.push(this.field());
      else if (/[-+\d]/.test(c)) nodes.push(this.number());
      else if (/[\p{L}_]/u.test(c)) nodes.push(this.word());
      else {
        const code = c.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
        throw new JsonPathError(`unrecognized character in action: U+${code} '${c}'`);
      }
    }
  }

  /** Up to a terminator that no backslash stands before. */
  private name(): string {
    const start = this.at;
    while (this.at < this.text.length && !TERMINATORS.includes(this.text.charAt(this.at)))
      this.at += this.text.charAt(this.at) === '\\' ? 2 : 1;
    return this.text.slice(start, this.at);
  }

  private field(): Node {
    this.at++;
    const name = this.name();
    return name === '*' ? { type: 'wildcard' } : { type: 'field', name: name.replaceAll('\\', '') };
  }

  private word(): Node {
    const name = this.name();
    return /^(true|false)$/.test(name) ? { type: 'literal', value: name === 'true' } : { type: 'identifier', name };
  }

  private number(): Node {
    const [text = ''] = /^[-+]?[\d.]*/.exec(this.text.slice(this.at)) ?? [];
    this.at += text.length;
    if (text === '' || Number.isNaN(Number(text))) throw new JsonPathError(`cannot parse number ${text}`);
    return { type: 'literal', value: Number(text) };
  }

  private quoted(quote: string): string {
    const start = ++this.at;
    while (this.text.charAt(this.at) !== quote || this.text.charAt(this.at - 1) === '\\') {
      if (this.at >= this.text.length) throw new JsonPathError('unterminated quoted string');
      this.at++;
    }
    return unescaped(this.text.slice(start, this.at++));
  }

  private array(): readonly Node[] {
    const end = this.text.indexOf(']', this.at);
    if (end < 0) throw new JsonPathError('unterminated array');
    const inner = this.text.slice(this.at + 1, end);
    this.at = end + 1;
    const parts = inner.split(',');
    if (parts.length > 1) return [{ type: 'union', parts: parts.map((part) => action(`[${part.trim()}]`)) }];
    const key = /^'([^']*)'$/.exec(inner)?.[1];
    if (key !== undefined) return action(`.${key}`);
    const slice = SLICE.exec(inner === '*' ? ':' : inner || '0');
    if (slice === null) throw new JsonPathError(`invalid array index ${inner}`);
    const [, from = '', to, step] = slice;
    const numberOf = (text: string | undefined): { value?: number } =>
      text === undefined || text === '' || text === ':' ? {} : { value: Number(text.replace(':', '')) };
    const first = numberOf(from).value;
    const last = numberOf(to).value;
    const every = numberOf(step).value;
    return [
      {
        type: 'array',
        ...(first !== undefined && { from: first }),
        ...(last !== undefined && { to: last }),
        ...(every !== undefined && { step: every }),
        isOne: to === undefined,
      },
    ];
  }

  private filter(): Node {
    const start = this.at + 3;
    let quote = '';
    for (this.at = start; ; this.at++) {
      const c = this.text.charAt(this.at);
      if (c === '' || c === '\n') throw new JsonPathError('unterminated filter');
      if (quote !== '') {
        if (c === quote && this.text.charAt(this.at - 1) !== '\\') quote = '';
      } else if (c === '"' || c === "'") quote = c;
      else if (c === ')') break;
    }
    const inner = this.text.slice(start, this.at);
    if (this.text.charAt(this.at + 1) !== ']') throw new JsonPathError('unclosed array expect ]');
    this.at += 2;
    const parts = /^([^!<>=]+)([!<>=]+)(.+?)$/s.exec(inner);
    if (parts === null) return { type: 'filter', left: action(inner), operator: 'exists', right: [] };
    const [, left = '', operator = '', right = ''] = parts;
    return { type: 'filter', left: action(left), operator, right: action(right) };
  }
}

const action = (text: string): Node[] => new ActionParser(`${text}}`, 0).parse();

function unescaped(text: string): string {
  const letters: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\x07', b: '\b', f: '\f', v: '\v' };
  return text.replace(/\\(.)/gs, (_all, c: string) => letters[c] ?? c);
}

/** What the template finds, by its parts; the first error ends it. Source: client-go/util/jsonpath/jsonpath.go */
export function findAll(path: JsonPath, data: unknown, allowMissing = true): unknown[][] {
  return new Finder(path, allowMissing).find([data], 0).found;
}

/** The template's text for some data. */
export function printJsonPath(path: JsonPath, data: unknown, allowMissing = true): string {
  return findAll(path, data, allowMissing)
    .map((results) => results.map(textOf).join(' '))
    .join('');
}

const textOf = (value: unknown): string =>
  typeof value === 'object' && value !== null ? goJson(value) : typeof value === 'string' ? value : goValue(value);

class Finder {
  constructor(
    private readonly path: JsonPath,
    private readonly allowMissing: boolean,
  ) {}

  /** From a place in the template to its end, or to the `end` of the innermost range. */
  find(current: readonly unknown[], from: number): { found: unknown[][]; at: number } {
    const found: unknown[][] = [];
    for (let at = from; at < this.path.length; at++) {
      const node = this.path[at] as Node;
      const [word] = node.type === 'list' ? node.nodes : [];
      if (node.type === 'list' && word?.type === 'identifier' && word.name === 'range') {
        const values = this.walk(current, node.nodes.slice(1));
        let end = at;
        for (const value of values) {
          const inner = this.find([value], at + 1);
          found.push(...inner.found);
          end = inner.at;
        }
        at = values.length > 0 ? end : this.endOf(at);
        continue;
      }
      if (node.type === 'list' && word?.type === 'identifier' && word.name === 'end') return { found, at };
      found.push(this.walk(current, [node]));
    }
    return { found, at: this.path.length };
  }

  private endOf(range: number): number {
    let depth = 0;
    for (let at = range; at < this.path.length; at++) {
      const node = this.path[at] as Node;
      const [word] = node.type === 'list' ? node.nodes : [];
      if (word?.type !== 'identifier') continue;
      if (word.name === 'range') depth++;
      if (word.name === 'end' && --depth === 0) return at;
    }
    return this.path.length;
  }

  private walk(input: readonly unknown[], nodes: readonly Node[]): unknown[] {
    return nodes.reduce<unknown[]>((values, node) => this.step(values, node), [...input]);
  }

  private step(input: readonly unknown[], node: Node): unknown[] {
    const there = input.filter((value) => value !== null && value !== undefined);
    switch (node.type) {
      case 'list':
        return this.walk(input, node.nodes);
      case 'text':
        return [node.text];
      case 'literal':
        return input.map(() => node.value);
      case 'identifier':
        throw new JsonPathError(`unrecognized identifier ${node.name}`);
      case 'field':
        return this.field(there, node.name, input.length === 0);
      case 'wildcard':
        return there.flatMap(childrenOf);
      case 'recursive':
        return there.flatMap(allBelow);
      case 'union':
        return node.parts.flatMap((part) => this.walk(input, part));
      case 'array':
        return there.flatMap((value) => slice(value, node));
      case 'filter':
        return there.flatMap((value) => this.filter(value, node));
    }
  }

  private field(input: readonly unknown[], name: string, isNothing: boolean): unknown[] {
    const found = input.flatMap((value) =>
      typeof value === 'object' && !Array.isArray(value) && Object.hasOwn(value as object, name)
        ? [(value as Record<string, unknown>)[name]].filter((inner) => inner !== undefined)
        : [],
    );
    if (found.length === 0 && !isNothing && !this.allowMissing) throw new JsonPathError(`${name} is not found`);
    return found;
  }

  private filter(value: unknown, { left, operator, right }: Node & { type: 'filter' }): unknown[] {
    if (!Array.isArray(value))
      throw new JsonPathError(`${goValue(value)} is not array or slice and cannot be filtered`);
    return value.filter((item) => {
      const lefts = this.tryWalk(item, left);
      if (operator === 'exists') return lefts.length > 0;
      const rights = this.tryWalk(item, right);
      if (lefts.length === 0 || rights.length === 0) return false;
      if (lefts.length > 1 || rights.length > 1) throw new JsonPathError('can only compare one element at a time');
      return isSo(lefts[0], operator, rights[0]);
    });
  }

  /** What one item lacks does not end the search. */
  private tryWalk(item: unknown, nodes: readonly Node[]): unknown[] {
    return new Finder([], true).walk([item], nodes);
  }
}

function isSo(left: unknown, operator: string, right: unknown): boolean {
  if (typeof left !== typeof right) throw new JsonPathError('incompatible types for comparison');
  const a = left as number;
  const b = right as number;
  switch (operator) {
    case '==':
      return a === b;
    case '!=':
      return a !== b;
    case '<':
      return a < b;
    case '<=':
      return a <= b;
    case '>':
      return a > b;
    case '>=':
      return a >= b;
    default:
      throw new JsonPathError(`unrecognized filter operator ${operator}`);
  }
}

function slice(value: unknown, { from = 0, to, step = 1, isOne }: Node & { type: 'array' }): unknown[] {
  if (!Array.isArray(value)) throw new JsonPathError(`${typeOf(value)} is not array or slice`);
  const { length } = value;
  const start = from < 0 ? from + length : from;
  let end = to ?? (isOne ? from + 1 : length);
  if (end < 0 || (end === 0 && isOne)) end += length;
  if (start === end) return [];
  if (start >= length || start < 0)
    throw new JsonPathError(`array index out of bounds: index ${start}, length ${length}`);
  if (end > length || end < 0) throw new JsonPathError(`array index out of bounds: index ${end - 1}, length ${length}`);
  if (start > end) throw new JsonPathError(`starting index ${start} is greater than ending index ${end}`);
  if (step <= 0) throw new JsonPathError('step must be > 0');
  return value.slice(start, end).filter((_item, i) => i % step === 0);
}

const typeOf = (value: unknown): string =>
  typeof value === 'object' ? 'map[string]interface {}' : typeof value === 'number' ? 'int64' : typeof value;

/** In the order of their names, where Go has none. */
function childrenOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return value;
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, inner]) => inner);
}

function allBelow(value: unknown): unknown[] {
  const children = childrenOf(value);
  return children.length === 0 ? [] : [value, ...children.flatMap(allBelow)];
}
