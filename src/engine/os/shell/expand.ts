import { evaluate } from './arithmetic.ts';
import { assume } from './assumptions.ts';
import { braces } from './braces.ts';
import { bounded, Failure } from './failure.ts';
import type { Variable, Word, WordPart } from './instructions.ts';
import { matchesPattern, patternSource, regex, replaced } from './regex.ts';
import type { ShellWorld } from './world.ts';

/** What expansions read and write. */
export interface Scope {
  readonly world: ShellWorld;
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  /** The arguments for `@`, else the items of an array. */
  list(name: string): readonly string[];
  /** The names of all variables; an array's items are `name[index]`. */
  readonly names: readonly string[];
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
    (bare.includes('{') ? braces(text, scope.world) : [text]).flatMap((pattern) => {
      const files = /[*?]|\[\w-?\w\]/.test(bare) ? scope.glob(pattern) : [];
      return files.length > 0 ? files : [pattern];
    }),
  );
}

function piecesOf(part: WordPart, isQuoted: boolean, scope: Scope): readonly string[] {
  if ('t' in part) return [part.t];
  const several = isQuoted && 'v' in part && indexOf(part, scope) !== '*' && wordsIn(part, scope);
  if (several) return several;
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

function partText(part: WordPart, scope: Scope): string {
  if ('t' in part) return part.t;
  if ('c' in part) return scope.output(part.c, part.isFile === true);
  if ('a' in part) return String(evaluate(expandText(part.a, scope), scope));
  const several = wordsIn(part, scope);
  if (several && part.op) return several.join(' ');
  const index = indexOf(part, scope);
  const items = index === '@' || index === '*' ? scope.list(part.v) : undefined;
  const value = items?.join(' ') ?? scope.get(part.index ? itemName(part.v, index, scope) : part.v);
  if (part.op === 'length') return String((items ?? value ?? '').length);
  if (part.op === '!') return scope.get(value ?? '') ?? '';
  if (/[-=+?]/.test(part.op ?? '')) return orElse(part, value, scope);
  if (value === undefined && scope.isStrict) throw new Failure(`${part.v}: parameter not set`, 2);
  return part.op ? changed(part, value ?? '', scope) : (value ?? '');
}

/** The words of an expansion that has several: items, some of them, their indexes, or names. */
function wordsIn(part: Variable, scope: Scope): readonly string[] | undefined {
  const { v, op, arg = [] } = part;
  if (op === 'names') return scope.names.filter((name) => name.startsWith(v)).sort();
  if (!['@', '*'].includes(indexOf(part, scope))) return undefined;
  if (op === '!') return scope.names.flatMap((name) => (name.startsWith(`${v}[`) ? name.slice(v.length + 1, -1) : []));
  if (op !== ':') return op ? undefined : scope.list(v);
  const [from, length] = rangeOf(arg, scope);
  return [...(part.index ? [] : [scope.get('0') ?? '']), ...scope.list(v)].slice(from).slice(0, length);
}

const rangeOf = (word: Word, scope: Scope): number[] =>
  expandText(word, scope)
    .split(':')
    .map((number) => evaluate(number, scope));

/** The variable that is set once `declare -A` has said that an array's indexes are texts. */
export const keyedMark = (array: string): string => `%keyed ${array}`;

/** The variable that holds one item of an array. */
export function itemName(array: string, index: string, scope: Scope): string {
  if (scope.get(keyedMark(array)) !== undefined) return `${array}[${index.replace(/^(["'])(.*)\1$/, '$2')}]`;
  const place = evaluate(index, scope);
  return `${array}[${place < 0 ? scope.list(array).length + place : place}]`;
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

/** How far from the end of a text a pattern is searched for. */
const CUT_MAX = 2_000;

function changed({ op = '', arg = [], by = [] }: Variable, text: string, scope: Scope): string {
  if (op === '^^') return text.toUpperCase();
  if (op === '^') return text.replace(/^./, (first) => first.toUpperCase());
  if (op === ',') return text.replace(/^./, (first) => first.toLowerCase());
  if (op === ',,') return text.toLowerCase();
  if (op === ':') {
    const [from, length] = rangeOf(arg, scope);
    return text.slice(from).slice(0, length);
  }
  const pattern = expandPattern(arg, scope);
  const anchor = op === '/' ? /^[#%]/.exec(pattern)?.[0] : undefined;
  const source =
    (anchor === '#' ? '^' : '') + patternSource(pattern.slice(anchor?.length)) + (anchor === '%' ? '$' : '');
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
  if (text.length > CUT_MAX && regex(op === '#' ? `^${source}` : `${source}$`).test(text))
    assume(scope.world, `removing more than ${CUT_MAX} characters with ${op}`, 'the text stays as it is');
  return text;
}
