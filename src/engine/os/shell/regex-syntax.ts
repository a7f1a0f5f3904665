import { either, type Instruction, POSIX_CLASSES, repeated } from '../../api/regex/matcher.ts';
import { Failure } from './failure.ts';

const SIZE_MAX = 5_000;
const TOKEN = /\[\^?\]?(?:\[:\w+:\]|[^\]])*\]|\\?\{\d*,?\d*\\?\}|\\.|./gs;
/** Perl's has groups of more kinds. What is looked for ahead or behind has no repeats here, so that it takes no time. */
const PERL_TOKEN = new RegExp(String.raw`\(\?<?[=!](?:\\.|[^()*+?{\\])*\)|\(\?(?::|P?<\w+>)|${TOKEN.source}`, 'gs');

export type Dialect = 'basic' | 'extended' | 'perl';

/** A set of characters with ranges in the place of `[:digit:]` and the like. */
export const withRanges = (set: string): string =>
  set.replace(/\[:(\w+):\]/g, (all, name: string) =>
    Object.hasOwn(POSIX_CLASSES, name) ? (POSIX_CLASSES[name] as string) : all,
  );

/** A text as an extended expression that matches just that. */
export const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Reads a basic or extended regular expression of POSIX, with GNU's additions, or one of Perl. */
export function readRegex(source: string, dialect: Dialect, flags: string): Instruction[] {
  const written = source.match(dialect === 'perl' ? PERL_TOKEN : TOKEN) ?? [];
  const tokens = dialect === 'basic' ? written.map(extended) : [...written];
  const bad = (why: string): Failure => new Failure(`bad regex '${source}': ${why}`, 2);
  if (tokens.length > SIZE_MAX / 2) throw bad('Regular expression too big');
  let groups = 0;

  function choice(): Instruction[] {
    const first: Instruction[] = [];
    while (tokens.length > 0 && tokens[0] !== '|' && tokens[0] !== ')') first.push(...piece());
    if (tokens[0] !== '|') return first;
    tokens.shift();
    return either([first, choice()]);
  }

  function piece(): Instruction[] {
    const isStart = tokens[0] === '^';
    let code = atom(tokens.shift() as string);
    for (let times = timesOf(tokens[0]); times && !isStart; times = timesOf(tokens[0])) {
      tokens.shift();
      const [least, most] = times;
      if (code.length * Math.max(least, most ?? 1) > SIZE_MAX) throw bad('Regular expression too big');
      const isLazy = dialect === 'perl' && tokens[0] === '?';
      if (isLazy) tokens.shift();
      code = repeated(code, least, most, isLazy);
    }
    return code;
  }

  function atom(token: string): Instruction[] {
    if (/^\\[1-9]$/.test(token)) return [{ sameAs: Number(token[1]) }];
    if (token === '[') throw bad("Missing ']'");
    if (dialect === 'perl' && token === '\\K') return [{ save: 0 }];
    if (dialect === 'perl' && token === '?') throw bad('this kind of group is not modelled');
    if (/^\([^)]*$/.test(token)) {
      const group = token === '(?:' ? undefined : ++groups;
      const inner = choice();
      if (tokens.shift() !== ')') throw bad("Missing ')'");
      if (group === undefined) return inner;
      return [{ save: 2 * group, name: /<(\w+)>/.exec(token)?.[1] }, ...inner, { save: 2 * group + 1 }];
    }
    try {
      return [{ test: new RegExp(nativeOf(token), `sy${flags}`) }];
    } catch {
      throw bad('Invalid character range');
    }
  }

  const code = choice();
  if (tokens.length > 0) throw bad("Unmatched ')'");
  return code;
}

/** In a basic expression the backslash makes an operator, and `^` and `$` count only at the ends. */
function extended(token: string, at: number, all: readonly string[]): string {
  if (/^\\[(){|+?]/.test(token)) return token.replaceAll('\\', '');
  const isInside =
    (token === '^' && !/^\\[(|]$/.test(all[at - 1] ?? '\\(')) ||
    (token === '$' && !/^\\[)|]$/.test(all[at + 1] ?? '\\)'));
  return isInside || /^[(){|+?]/.test(token) ? `\\${token}` : token;
}

function nativeOf(token: string): string {
  if (/^[.^$]$|^\(\?|^\\[wWsSdDbBntr]$/.test(token)) return token;
  if (token === '\\<' || token === '\\>') return '\\b';
  if (!token.startsWith('[')) return literal(token.length > 1 ? token.replace(/^\\/, '') : token);
  return `[${withRanges(token.slice(1, -1)).replace(/\]|\\(?![ntrwsd])/g, '\\$&')}]`;
}

function timesOf(token = ''): readonly [least: number, most?: number] | undefined {
  if (token === '*') return [0];
  if (token === '+') return [1];
  if (token === '?') return [0, 1];
  const [, least, comma, most] = /^\{(?!\})(\d*)(,?)(\d*)\}$/.exec(token) ?? [];
  if (least === undefined) return undefined;
  return comma && !most ? [Number(least)] : [Number(least), Number(most || least)];
}
