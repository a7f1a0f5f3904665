import { type Match, Regex, remembered } from '../../api/regex/matcher.ts';
import { bounded } from './failure.ts';
import { type Dialect, literal, readRegex } from './regex-syntax.ts';

export type { Match, Regex };

/** Compiles a regular expression, and fails the command if it is invalid. */
export function regex(source: string, dialect: Dialect = 'extended', ignoresCase = false): Regex {
  const read = (): Regex =>
    new Regex(readRegex(source, dialect, ignoresCase ? 'i' : ''), dialect === 'perl' ? 'first' : 'longest');
  return remembered(`${dialect} ${ignoresCase} ${source}`, read);
}

/** The text with something else in the place of each match. */
export function replaced(text: string, matches: readonly Match[], by: (match: Match) => string): string {
  let result = '';
  let at = 0;
  for (const match of matches) {
    result = bounded(result + text.slice(at, match.start) + by(match));
    at = match.end;
  }
  return result + text.slice(at);
}

/** A pattern of the shell, with `*`, `?` and `[...]`, as an extended expression. */
export function patternSource(pattern: string): string {
  return pattern.replace(/\[[!^]?(?:\[:\w+:\]|[^\]])+\]|\\?./gs, (token) => {
    if (token === '*' || token === '?') return token === '*' ? '.*' : '.';
    return token.length > 2 ? token.replace(/^\[!/, '[^') : literal(token.at(-1) as string);
  });
}

/** Whether the whole text matches a pattern of the shell. */
export const matchesPattern = (text: string, pattern: string): boolean =>
  /[*?[\\]/.test(pattern) ? regex(`^${patternSource(pattern)}$`).test(text) : text === pattern;
