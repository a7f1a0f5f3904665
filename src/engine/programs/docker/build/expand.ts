/** Replaces variables and takes quotes away, as a Dockerfile does it. Source: moby/buildkit frontend/dockerfile/shell/lex.go */
import { bounded } from '../../../os/shell/failure.ts';
import { matchesPattern } from '../../../os/shell/regex.ts';
import { BuildError, inQuotes } from './build-error.ts';

export type Variables = ReadonlyMap<string, string>;

/** With `keepsQuotes`, quotes are characters like any other, as they are in a heredoc. */
export function expand(text: string, variables: Variables, escapeCharacter: string, keepsQuotes = false): string {
  let at = 0;
  const fail = (why: string): never => {
    throw new BuildError(`failed to process ${inQuotes(text)}: ${why}`);
  };

  function until(end: string | undefined, missing = ''): string {
    let result = '';
    while (at < text.length) {
      const character = text[at++] as string;
      if (character === end) return result;
      if (character === '$') result = bounded(result + variable());
      else if (character === escapeCharacter) result += escaped(end === '"' || keepsQuotes);
      else if (keepsQuotes || end === '"') result += character;
      else if (character === '"') result += until('"', unmatched('double-quote'));
      else result += character === "'" ? singleQuoted() : character;
    }
    return end === undefined ? result : fail(missing);
  }

  function escaped(isInQuotes: boolean): string {
    const next = text[at] ?? '';
    const isSpecial = next === '$' || next === escapeCharacter || (next === '"' && !keepsQuotes);
    if (isInQuotes && !isSpecial) return escapeCharacter;
    at++;
    return next;
  }

  function singleQuoted(): string {
    const end = text.indexOf("'", at);
    if (end < 0) fail(unmatched('single-quote'));
    const content = text.slice(at, end);
    at = end + 1;
    return content;
  }

  function take(pattern: RegExp): string {
    const [found = ''] = pattern.exec(text.slice(at)) ?? [];
    at += found.length;
    return found;
  }

  function variable(): string {
    const hasBraces = take(/^\{/) !== '';
    const name = take(/^(\d+|[@*#?$!-]|\w+)/);
    const value = variables.get(name);
    if (!hasBraces) return name === '' ? '$' : (value ?? '');
    if (at >= text.length) fail(UNCLOSED);
    if (name === '') fail('syntax error: bad substitution');
    if (take(/^\}/)) return value ?? '';
    const modifier = take(/^(:?[-+?]|##?|%%?|\/\/?)/) || fail(`unsupported modifier (${take(/^:?./)}) in substitution`);
    const pattern = modifier.startsWith('/') ? until('/', `syntax error: missing '/' in $\{}`) : '';
    const word = until('}', UNCLOSED);
    const isSet = modifier.startsWith(':') ? Boolean(value) : value !== undefined;
    if (modifier.endsWith('-')) return isSet ? (value as string) : word;
    if (modifier.endsWith('+')) return isSet ? word : '';
    if (!modifier.endsWith('?'))
      return pattern ? replaced(value ?? '', pattern, word, modifier === '//') : trimmed(value ?? '', modifier, word);
    if (!isSet) fail(`${name}: ${word || `is not allowed to be ${value === undefined ? 'unset' : 'empty'}`}`);
    return value as string;
  }

  return until(undefined);
}

const UNCLOSED = "syntax error: missing '}'";
const unmatched = (quote: string): string => `unexpected end of statement while looking for matching ${quote}`;

/** Without the shortest or the longest beginning (`#`) or end (`%`) that fits the pattern. */
function trimmed(value: string, modifier: string, pattern: string): string {
  for (let step = 0; step <= value.length; step++) {
    const length = modifier.length === 2 ? value.length - step : step;
    const cut = modifier.startsWith('#') ? length : value.length - length;
    const head = value.slice(0, cut);
    const tail = value.slice(cut);
    if (modifier.startsWith('#') && matchesPattern(head, pattern)) return tail;
    if (modifier.startsWith('%') && matchesPattern(tail, pattern)) return head;
  }
  return value;
}

function replaced(value: string, pattern: string, by: string, isEverywhere: boolean): string {
  for (let start = 0; start < value.length; start++)
    for (let end = value.length; end > start; end--)
      if (matchesPattern(value.slice(start, end), pattern)) {
        const rest = value.slice(end);
        return value.slice(0, start) + by + (isEverywhere ? replaced(rest, pattern, by, true) : rest);
      }
  return value;
}
