/** Divides a Dockerfile into its instructions. Source: moby/buildkit frontend/dockerfile/parser */
import { parseJson } from '../../../api/json.ts';
import { BuildError, type Lines } from './build-error.ts';

export interface Instruction {
  /** In capitals. */
  readonly name: string;
  /** As it is written, without its line breaks and heredocs. */
  readonly text: string;
  /** Such as `--from=build`, without the dashes. */
  readonly flags: readonly (readonly [name: string, value: string | undefined])[];
  /** What follows the flags. */
  readonly rest: string;
  readonly heredocs: readonly Heredoc[];
  readonly lines: Lines;
}

export interface Heredoc {
  readonly name: string;
  readonly content: string;
  /** Its name has no quotes, so variables in it are replaced. */
  readonly expands: boolean;
}

export interface Dockerfile {
  /** The character that continues a line, and that escapes others. */
  readonly escapeCharacter: string;
  readonly instructions: readonly Instruction[];
}

const DIRECTIVE = /^\s*#\s*(syntax|escape|check)\s*=\s*(\S.*?)\s*$/i;
const SKIPPED = /^\s*(#|$)/;
const HEREDOC = /^\d*<<(-?)\s*([^<\s][^<]*)$/;

export function readDockerfile(source: string): Dockerfile {
  const saved = source.replace(/^\uFEFF/, '').split('\n');
  if (saved.at(-1) === '') saved.pop();
  const lines = saved.map((line) => line.replace(/\r+$/, ''));
  const escapeCharacter = escapeCharacterOf(lines);
  const isContinued = (line: string): boolean =>
    line.trimEnd().endsWith(escapeCharacter) && !line.trimEnd().endsWith(escapeCharacter.repeat(2));
  const instructions: Instruction[] = [];
  for (let at = 0; at < lines.length; ) {
    let line = (lines[at++] as string).trimStart();
    if (SKIPPED.test(line)) continue;
    const first = at;
    let text = '';
    while (isContinued(line)) {
      text += line.trimEnd().slice(0, -1);
      while (at < lines.length && SKIPPED.test(lines[at] as string)) at++;
      line = at < lines.length ? (lines[at++] as string) : '';
    }
    const head = readHead((text + line).trim());
    if (head.name === '') continue;
    const heredocs = heredocsIn(head, escapeCharacter).map(({ name, dropsTabs, expands }) => {
      const shown = (one: string): string => (dropsTabs ? one.replace(/^\t+/, '') : one);
      const end = lines.findIndex((one, index) => index >= at && shown(one) === name);
      if (end < 0) throw new BuildError('unterminated heredoc', [first, lines.length]);
      // A heredoc keeps the line ends of Windows.
      const content = saved.slice(at, end).map((one) => `${shown(one)}\n`);
      at = end + 1;
      return { name, content: content.join(''), expands };
    });
    instructions.push({ ...head, heredocs, lines: [first, at] });
  }
  if (instructions.length === 0) throw new BuildError('file with no instructions', [1, 1]);
  return { escapeCharacter, instructions };
}

/** Directives count only before everything else. */
function escapeCharacterOf(lines: readonly string[]): string {
  const found = new Map<string, string>();
  for (const [index, line] of lines.entries()) {
    const [, name, value = ''] = DIRECTIVE.exec(line) ?? [];
    if (name === undefined) break;
    const here: Lines = [index + 1, index + 1];
    const key = name.toLowerCase();
    if (found.has(key)) throw new BuildError(`only one ${key} parser directive can be used`, here);
    if (key === 'escape' && value !== '`' && value !== '\\')
      throw new BuildError(`invalid escape token '${value}' does not match \` or \\`, here);
    found.set(key, value);
  }
  return found.get('escape') ?? '\\';
}

type Head = Omit<Instruction, 'heredocs' | 'lines'>;

function readHead(text: string): Head {
  const [name = ''] = text.split(/\s/, 1);
  let rest = text.slice(name.length).trim();
  const flags: [string, string | undefined][] = [];
  while (rest.startsWith('--')) {
    const [word = ''] = splitWords(rest, '\\');
    rest = rest.slice(word.length).trim();
    if (word === '--') break;
    const [flag = '', value] = word.slice(2).replace(/["']/g, '').split(/=(.*)/s);
    flags.push([flag, value]);
  }
  return { name: name.toUpperCase(), text, flags, rest };
}

function heredocsIn(
  { name, rest }: Head,
  escapeCharacter: string,
): { name: string; dropsTabs: boolean; expands: boolean }[] {
  if (!/^(RUN|COPY|ADD)$/.test(name) || !rest.includes('<<') || Array.isArray(jsonOf(rest))) return [];
  return splitWords(rest.replace(/(<<-?)\s+/g, '$1'), escapeCharacter).flatMap((word) => {
    const [, dash, mark] = HEREDOC.exec(word) ?? [];
    return mark ? [{ name: mark.replace(/["'\\]/g, ''), dropsTabs: dash === '-', expands: !/["'\\]/.test(mark) }] : [];
  });
}

/** Divides a text at the blanks outside quotes. The words keep their quotes. */
export function splitWords(text: string, escapeCharacter: string): string[] {
  const words = [''];
  let quote = '';
  for (let at = 0; at < text.length; at++) {
    let piece = text[at] as string;
    if (piece === escapeCharacter && quote !== "'") piece += text[++at] ?? '';
    else if (piece === quote) quote = '';
    else if (quote === '' && /["']/.test(piece)) quote = piece;
    if (quote === '' && /^\s$/.test(piece)) words.push('');
    else words[words.length - 1] += piece;
  }
  return words.filter(Boolean);
}

function jsonOf(text: string): unknown {
  const parsed = text.startsWith('[') ? parseJson(text) : undefined;
  return parsed && 'value' in parsed ? parsed.value : undefined;
}

/** The words of the exec form. Whatever is not JSON, such as a list in single quotes, is the shell form. */
export function execForm(text: string): string[] | undefined {
  const value = jsonOf(text);
  if (!Array.isArray(value)) return undefined;
  if (value.every((one) => typeof one === 'string')) return value;
  throw new BuildError('when using JSON array syntax, arrays must be comprised of strings only');
}
