import { evaluate } from './arithmetic.ts';
import { bounded, Failure } from './failure.ts';
import type { Part, Variable, Word } from './program.ts';
import { matchesPattern, patternSource, regex, replaced } from './regex.ts';

/** What expansions read and write. */
export interface Scope {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  /** The arguments for `@`, else the items of an array. */
  list(name: string): readonly string[];
  /** The text of this command's n-th `$(...)`, or the name of a file that has it. */
  output(index: number, asFile: boolean): string;
  /** Names of the files that match a pattern. */
  glob(pattern: string): readonly string[];
  /** `set -u`. */
  readonly isStrict: boolean;
}

/** A field while it is made: its text, and as much of it as was not quoted. */
interface Field {
  text: string;
  bare: string;
}

/** The fields that a word becomes: none, one or several. */
export function expandFields(word: Word, scope: Scope): string[] {
  const fields: Field[] = [];
  let open: Field | undefined;
  for (const part of word) {
    const isQuoted = 'a' in part || part.q === true;
    for (const [n, piece] of piecesOf(part, isQuoted, scope).entries()) {
      if (n > 0) open = undefined;
      if (piece === '' && !isQuoted) continue;
      if (open === undefined) {
        open = { text: '', bare: '' };
        fields.push(open);
      }
      open.text = bounded(open.text + piece);
      if (!isQuoted) open.bare += 't' in part ? piece : piece.replace(/[{[]/g, '');
    }
  }
  return fields.flatMap(({ text, bare }) =>
    (bare.includes('{') ? braces(text) : [text]).flatMap((pattern) => {
      const files = /[*?]|\[\w-?\w\]/.test(bare) ? scope.glob(pattern) : [];
      return files.length > 0 ? files : [pattern];
    }),
  );
}

function piecesOf(part: Part, isQuoted: boolean, scope: Scope): readonly string[] {
  if ('t' in part) return [part.t];
  if (isQuoted && 'v' in part && !part.op && indexOf(part, scope) === '@') return scope.list(part.v);
  const text = partText(part, scope);
  if (isQuoted) return [text];
  return [...(scope.get('IFS') ?? ' \t\n')].reduce(
    (pieces, mark) => pieces.flatMap((piece) => piece.split(mark)),
    [text],
  );
}

/** A word as one text, without splitting: assignments, redirections, `case`. */
export const expandText = (word: Word, scope: Scope): string =>
  bounded(word.map((part) => partText(part, scope)).join(''));

/** A word as a pattern, in which what was quoted means itself. */
export const expandPattern = (word: Word, scope: Scope): string =>
  word
    .map((part) => ('q' in part && part.q ? partText(part, scope).replace(/[*?[\\]/g, '\\$&') : partText(part, scope)))
    .join('');

function partText(part: Part, scope: Scope): string {
  if ('t' in part) return part.t;
  if ('c' in part) return scope.output(part.c, part.isFile === true);
  if ('a' in part) return String(evaluate(expandText(part.a, scope), scope));
  const index = indexOf(part, scope);
  const items = index === '@' || index === '*' ? scope.list(part.v) : undefined;
  const value = items?.join(' ') ?? (part.index ? scope.list(part.v).at(evaluate(index, scope)) : scope.get(part.v));
  if (part.op === 'length') return String((items ?? value ?? '').length);
  if (part.op === '!') return items ? [...items.keys()].join(' ') : (scope.get(value ?? '') ?? '');
  if (/[-=+?]/.test(part.op ?? '')) return orElse(part, value, scope);
  if (value === undefined && scope.isStrict) throw new Failure(`${part.v}: parameter not set`, 2);
  return part.op ? changed(part, value ?? '', scope) : (value ?? '');
}

const indexOf = ({ v, index }: Variable, scope: Scope): string => (index ? expandText(index, scope) : v);

function orElse({ v, op = '', arg = [] }: Variable, value: string | undefined, scope: Scope): string {
  // With the colon an empty variable counts as unset.
  const isSet = value !== undefined && (value !== '' || !op.startsWith(':'));
  if (op.endsWith('+')) return isSet ? expandText(arg, scope) : '';
  if (isSet) return value;
  const other = expandText(arg, scope);
  if (op.endsWith('?')) throw new Failure(`${v}: ${other || 'parameter not set or null'}`, 2);
  if (op.endsWith('=')) scope.set(v, other);
  return other;
}

/** So far from its end a pattern is looked for in a text. */
const CUT_MAX = 2_000;

function changed({ op = '', arg = [], by = [] }: Variable, text: string, scope: Scope): string {
  if (op === '^^') return text.toUpperCase();
  if (op === ',,') return text.toLowerCase();
  if (op === ':') {
    const [from, length] = expandText(arg, scope)
      .split(':')
      .map((number) => evaluate(number, scope));
    return text.slice(from).slice(0, length);
  }
  const pattern = expandPattern(arg, scope);
  const source = patternSource(pattern);
  if (op === '##') return text.slice(regex(`^${source}`).find(text)?.end);
  if (op === '%%') return text.slice(0, regex(`${source}$`).find(text)?.start);
  if (op.startsWith('/'))
    return replaced(
      text,
      regex(source)
        .all(text)
        .slice(0, op === '/' ? 1 : undefined),
      () => expandText(by, scope),
    );
  for (let length = 0; length <= Math.min(text.length, CUT_MAX); length++) {
    if (op === '#' && matchesPattern(text.slice(0, length), pattern)) return text.slice(length);
    if (op === '%' && matchesPattern(text.slice(text.length - length), pattern))
      return text.slice(0, text.length - length);
  }
  return text;
}

const BRACE_RANGE = /^([^{}]*)\{(-?\d+)\.\.(-?\d+)\}([^{}]*)$/;
const BRACE_LIST = /^([^{}]*)\{([^{}]*,[^{}]*)\}([^{}]*)$/;
const RANGE_MAX = 10_000;

function braces(text: string): string[] {
  if (!text.includes('{')) return [text];
  const range = BRACE_RANGE.exec(text);
  if (range) {
    const [, before = '', from = '', to = '', after = ''] = range;
    const step = Number(from) <= Number(to) ? 1 : -1;
    const count = Math.min(Math.abs(Number(to) - Number(from)) + 1, RANGE_MAX);
    return Array.from({ length: count }, (_, i) => `${before}${Number(from) + i * step}${after}`);
  }
  const list = BRACE_LIST.exec(text);
  if (!list) return [text];
  const [, before = '', items = '', after = ''] = list;
  return items.split(',').map((item) => before + item + after);
}
