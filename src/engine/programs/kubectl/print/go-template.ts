import { decodeBase64 } from '../../../api/base64.ts';
import { goValue } from '../../../api/go-value.ts';

/** A Go template, read. Source: text/template, and staging/src/k8s.io/cli-runtime/pkg/printers/template.go */
export type Template = readonly Node[];

type Node =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'print'; readonly pipe: Pipe }
  | Block
  | { readonly type: 'break' | 'continue' };

interface Block {
  readonly type: 'if' | 'with' | 'range';
  readonly pipe: Pipe;
  readonly then: Template;
  readonly otherwise: Template;
}

interface Pipe {
  /** `$i, $c :=`. */
  readonly variables: readonly string[];
  readonly isNew: boolean;
  /** Each command takes what the one before it gave as its last argument. */
  readonly commands: readonly (readonly Term[])[];
}

type Term =
  | { readonly type: 'constant'; readonly value: unknown }
  | { readonly type: 'function'; readonly name: string }
  /** A variable, the data (`.`) or a pipeline in brackets, and fields of it. */
  | { readonly type: 'path'; readonly from: string | Pipe; readonly fields: readonly string[]; readonly text: string };

export class TemplateError extends Error {}

const ACTION = /\{\{(-(?=\s))?((?:"(?:\\.|[^"\\])*"|`[^`]*`|\/\*[\s\S]*?\*\/|[^"`])*?)((?<=\s)-)?\}\}/g;

export function parseTemplate(text: string): Template {
  const parts: (string | { readonly action: string })[] = [];
  let at = 0;
  let trims = false;
  for (const match of text.matchAll(ACTION)) {
    const [all, trimsBefore, inner = '', trimsAfter] = match;
    const before = text.slice(at, match.index);
    const left = trims ? before.trimStart() : before;
    parts.push(trimsBefore ? left.trimEnd() : left, { action: inner.trim() });
    trims = trimsAfter !== undefined;
    at = match.index + all.length;
  }
  const rest = text.slice(at);
  if (rest.includes('{{')) throw new TemplateError('unclosed action');
  parts.push(trims ? rest.trimStart() : rest);
  const reader = new Reader(parts);
  const nodes = reader.nodes();
  if (reader.ended !== undefined) throw new TemplateError(`unexpected {{${reader.ended}}}`);
  return nodes;
}

/** Turns texts and actions into a tree. */
class Reader {
  /** The word that ended the last list of nodes: `end`, `else`, `else if …`. */
  ended: string | undefined;
  private at = 0;

  constructor(private readonly parts: readonly (string | { readonly action: string })[]) {}

  nodes(): Template {
    const nodes: Node[] = [];
    while (this.at < this.parts.length) {
      const part = this.parts[this.at++] as string | { readonly action: string };
      if (typeof part === 'string') {
        if (part !== '') nodes.push({ type: 'text', text: part });
        continue;
      }
      const { action } = part;
      if (action.startsWith('/*')) continue;
      const [, word = '', rest = ''] = /^(\w*)\s*([\s\S]*)$/.exec(action) ?? [];
      if (word === 'end' || word === 'else') {
        this.ended = action;
        return nodes;
      }
      if (word === 'if' || word === 'with' || word === 'range') nodes.push(this.block(word, rest));
      else if (action === 'break' || action === 'continue') nodes.push({ type: action });
      else nodes.push({ type: 'print', pipe: parsePipe(action) });
    }
    this.ended = undefined;
    return nodes;
  }

  private block(type: 'if' | 'with' | 'range', head: string): Node {
    const pipe = parsePipe(head);
    const then = this.nodes();
    let otherwise: Template = [];
    const more = /^else\s+(if|with)\s+([\s\S]*)$/.exec(this.ended ?? '');
    if (more !== null) otherwise = [this.block(more[1] as 'if' | 'with', more[2] as string)];
    else if (this.ended === 'else') otherwise = this.nodes();
    if (this.ended !== 'end') throw new TemplateError('unexpected EOF');
    return { type, pipe, then, otherwise };
  }
}

const TOKEN = /\s+|"(?:\\.|[^"\\])*"|`[^`]*`|'(?:\\.|[^'\\])'|\$?\w*(?:\.\w+)+|\$\w*|[-+]?\d[\w.]*|\w+|:=|[|().,=]/gy;

function parsePipe(text: string): Pipe {
  const tokens: string[] = [];
  TOKEN.lastIndex = 0;
  while (TOKEN.lastIndex < text.length) {
    const start = TOKEN.lastIndex;
    const token = TOKEN.exec(text)?.[0];
    if (token === undefined) throw new TemplateError(`unexpected ${JSON.stringify(text.charAt(start))} in operand`);
    tokens.push(/^\s/.test(token) ? ' ' : token);
  }
  const reader = { tokens, at: 0 };
  const pipe = readPipe(reader);
  if (reader.at < tokens.length) throw new TemplateError(`unexpected ${JSON.stringify(tokens[reader.at])} in command`);
  return pipe;
}

interface Tokens {
  readonly tokens: readonly string[];
  at: number;
}

function readPipe(reader: Tokens): Pipe {
  const words = reader.tokens.slice(reader.at).filter((token) => token !== ' ');
  const operator = words.findIndex((token) => token === ':=' || token === '=');
  const isDeclared = operator > 0 && words.slice(0, operator).every((token) => /^\$\w*$|^,$/.test(token));
  const variables = isDeclared ? words.slice(0, operator).filter((token) => token !== ',') : [];
  if (isDeclared) while (!/^:?=$/.test(reader.tokens[reader.at++] as string));
  const commands: Term[][] = [[]];
  for (; reader.at < reader.tokens.length; reader.at++) {
    const token = reader.tokens[reader.at] as string;
    if (token === ')') break;
    if (token === '|') commands.push([]);
    else if (token !== ' ') commands.at(-1)?.push(readTerm(reader, token));
  }
  if (commands.some((command) => command.length === 0)) throw new TemplateError('missing value for command');
  return { variables, isNew: words[operator] === ':=', commands };
}

function readTerm(reader: Tokens, token: string): Term {
  if (token === '(') {
    reader.at++;
    const from = readPipe(reader);
    if (reader.tokens[reader.at] !== ')') throw new TemplateError('unclosed left paren');
    const next = reader.tokens[reader.at + 1];
    const isFollowed = next?.startsWith('.') && next.length > 1;
    if (isFollowed) reader.at++;
    return { type: 'path', from, fields: isFollowed ? fieldsOf(next as string) : [], text: '(…)' };
  }
  if (token.startsWith('.') || token.startsWith('$')) {
    const [from = ''] = token.split('.');
    return { type: 'path', from: from || '.', fields: fieldsOf(token.slice(from.length)), text: token };
  }
  if (token.startsWith('"')) return { type: 'constant', value: unquoted(token) };
  if (token.startsWith('`') || token.startsWith("'")) return { type: 'constant', value: token.slice(1, -1) };
  if (/^[-+\d]/.test(token)) return { type: 'constant', value: Number(token) };
  const words: Readonly<Record<string, unknown>> = { true: true, false: false, nil: null };
  if (Object.hasOwn(words, token)) return { type: 'constant', value: words[token] };
  if (!Object.hasOwn(FUNCTIONS, token)) throw new TemplateError(`function ${JSON.stringify(token)} not defined`);
  return { type: 'function', name: token };
}

const fieldsOf = (text: string): string[] => text.split('.').filter((field) => field !== '');

function unquoted(text: string): string {
  const letters: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };
  return text.slice(1, -1).replace(/\\(.)/gs, (_all, c: string) => letters[c] ?? c);
}

type Scope = Map<string, unknown>;
/** How a list of nodes ended. */
type End = 'break' | 'continue' | undefined;

export function printTemplate(template: Template, data: unknown): string {
  let out = '';
  const print = (text: string): void => {
    out += text;
  };
  run(template, data, new Map([['$', data]]), print);
  return out;
}

function run(template: Template, dot: unknown, outer: Scope, print: (text: string) => void): End {
  const scope: Scope = new Map(outer);
  for (const node of template) {
    switch (node.type) {
      case 'text':
        print(node.text);
        break;
      case 'print': {
        const value = evaluate(node.pipe, dot, scope);
        if (node.pipe.variables.length === 0) print(shown(value));
        else assign(node.pipe, [value], scope, outer);
        break;
      }
      case 'range':
        if (!range(node, dot, scope, print)) run(node.otherwise, dot, scope, print);
        break;
      case 'if':
      case 'with': {
        const inner: Scope = new Map(scope);
        const value = evaluate(node.pipe, dot, scope);
        assign(node.pipe, [value], inner, inner);
        const end = isTrue(value)
          ? run(node.then, node.type === 'with' ? value : dot, inner, print)
          : run(node.otherwise, dot, inner, print);
        if (end !== undefined) return end;
        break;
      }
      default:
        return node.type;
    }
  }
  return undefined;
}

function assign({ variables, isNew }: Pipe, values: readonly unknown[], scope: Scope, outer: Scope): void {
  variables.forEach((name, i) => {
    scope.set(name, values[i]);
    if (!isNew && outer.has(name)) outer.set(name, values[i]);
  });
}

function range(node: Block, dot: unknown, scope: Scope, print: (text: string) => void): boolean {
  const value = evaluate(node.pipe, dot, scope);
  const entries: [unknown, unknown][] = Array.isArray(value)
    ? value.map((item, i) => [i, item])
    : typeof value === 'number'
      ? Array.from({ length: value }, (_, i) => [i, i])
      : typeof value === 'object' && value !== null
        ? Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
        : [];
  if (typeof value === 'string' || typeof value === 'boolean')
    throw new TemplateError(`range can't iterate over ${goValue(value)}`);
  for (const [key, item] of entries) {
    const inner: Scope = new Map(scope);
    assign(node.pipe, node.pipe.variables.length === 1 ? [item] : [key, item], inner, inner);
    if (run(node.then, item, inner, print) === 'break') break;
  }
  return entries.length > 0;
}

function evaluate({ commands }: Pipe, dot: unknown, scope: Scope): unknown {
  let value: unknown;
  commands.forEach((terms, i) => {
    const [first, ...rest] = terms as [Term, ...Term[]];
    const args = rest.map((term) => termValue(term, dot, scope));
    if (i > 0) args.push(value);
    if (first.type === 'function') value = FUNCTIONS[first.name]?.(...args);
    else if (args.length > 0) throw new TemplateError(`can't give argument to non-function ${textOf(first)}`);
    else value = termValue(first, dot, scope);
  });
  return value;
}

function termValue(term: Term, dot: unknown, scope: Scope): unknown {
  if (term.type === 'constant') return term.value;
  if (term.type === 'function') return FUNCTIONS[term.name]?.();
  const { from, fields, text } = term;
  if (typeof from === 'string' && from !== '.' && !scope.has(from))
    throw new TemplateError(`undefined variable ${JSON.stringify(from)}`);
  let value = typeof from !== 'string' ? evaluate(from, dot, scope) : from === '.' ? dot : scope.get(from);
  for (const field of fields) {
    if (value === undefined || value === null)
      throw new TemplateError(`executing "output" at <${text}>: nil pointer evaluating interface {}.${field}`);
    if (typeof value !== 'object' || Array.isArray(value))
      throw new TemplateError(
        `executing "output" at <${text}>: can't evaluate field ${field} in type ${Array.isArray(value) ? '[]interface {}' : goType(value)}`,
      );
    value = Object.hasOwn(value, field) ? (value as Record<string, unknown>)[field] : undefined;
  }
  return value;
}

const textOf = (term: Term): string =>
  term.type === 'path' ? term.text : term.type === 'constant' ? goValue(term.value) : '';

const goType = (value: unknown): string =>
  typeof value === 'string' ? 'string' : typeof value === 'boolean' ? 'bool' : 'int64';

const shown = (value: unknown): string =>
  value === undefined || value === null ? '<no value>' : typeof value === 'string' ? value : goValue(value);

function isTrue(value: unknown): boolean {
  if (Array.isArray(value)) return value.length > 0;
  if (typeof value === 'object' && value !== null) return Object.keys(value).length > 0;
  return Boolean(value);
}

type Function = (...args: readonly unknown[]) => unknown;

const FUNCTIONS: Readonly<Record<string, Function>> = {
  and: (...args) => args.find((value) => !isTrue(value)) ?? args.at(-1),
  or: (...args) => args.find(isTrue) ?? args.at(-1),
  not: (value) => !isTrue(value),
  len: (value) =>
    typeof value === 'string' || Array.isArray(value) ? value.length : Object.keys(value as object).length,
  index,
  slice: (value, from = 0, to) => (value as string).slice(from as number, to as number | undefined),
  print: (...args) => args.map(shown).join(''),
  println: (...args) => `${args.map(shown).join(' ')}\n`,
  printf: (format, ...args) => printf(String(format), args),
  html: (value) => String(value).replace(/[<>&'"]/g, (c) => `&#${c.charCodeAt(0)};`),
  urlquery: (value) => encodeURIComponent(String(value)),
  eq: (first, ...others) => others.some((other) => isEqual(first, other)),
  ne: (a, b) => !isEqual(a, b),
  lt: (a, b) => (a as number) < (b as number),
  le: (a, b) => (a as number) <= (b as number),
  gt: (a, b) => (a as number) > (b as number),
  ge: (a, b) => (a as number) >= (b as number),
  // These two are kubectl's own.
  exists: (value, ...path) => {
    let inner = value;
    for (const key of path) inner = (inner as Record<string, unknown> | undefined)?.[key as string];
    return inner !== undefined && inner !== null;
  },
  base64decode: (text) => decodeBase64(String(text)),
};

function index(value: unknown, ...path: readonly unknown[]): unknown {
  return path.reduce((inner, key) => {
    if (inner === undefined || inner === null) throw new TemplateError('error calling index: index of untyped nil');
    if (Array.isArray(inner)) {
      if (typeof key !== 'number')
        throw new TemplateError(`error calling index: cannot index slice/array with type ${goType(key)}`);
      if (key < 0 || key >= inner.length) throw new TemplateError(`error calling index: index out of range: ${key}`);
    }
    return (inner as Record<string, unknown>)[key as string];
  }, value);
}

function isEqual(a: unknown, b: unknown): boolean {
  if (a === undefined || b === undefined || typeof a === typeof b) return a === b;
  throw new TemplateError('error calling eq: incompatible types for comparison');
}

/** `%s`, `%v`, `%d`, `%q`, `%f`, with widths. */
export function printf(format: string, args: readonly unknown[]): string {
  let at = 0;
  return format.replace(
    /%(%|([-+ 0#]*)(\d*)(?:\.(\d+))?([svdqfxtT]))/g,
    (all, _rest, flags, width, precision, verb) => {
      if (all === '%%') return '%';
      if (at >= args.length) return `%!${verb}(MISSING)`;
      const value = args[at++];
      let text = shown(value).replace('<no value>', '<nil>');
      if (verb === 'q') text = JSON.stringify(text);
      if (verb === 'f') text = Number(value).toFixed(precision === undefined ? 6 : Number(precision));
      if (verb === 'x') text = Number(value).toString(16);
      if (verb === 's' && precision !== undefined) text = text.slice(0, Number(precision));
      const size = Number(width || 0);
      if ((flags as string).includes('-')) return text.padEnd(size);
      return text.padStart(size, (flags as string).includes('0') ? '0' : ' ');
    },
  );
}
