import { goRegex, PatternError } from '../../../api/regex/go.ts';
import type { Match, Regex } from '../../../api/regex/matcher.ts';
import { refuse } from '../../go-template/builtins.ts';
import { quote, sprint } from '../../go-template/format.ts';
import { checkLength, countWork, type GoFunctions, isNil } from '../../go-template/values.ts';
import { baseOf, cleanPath, folderOf, quoteMeta } from '../paths.ts';

/** Sprig's functions on strings, patterns and paths. Source: github.com/Masterminds/sprig (strings.go, regex.go) */
export const STRINGS: GoFunctions = {
  toString: ['a', sprint] as const,
  toStrings: ['a', stringsOf],
  upper: ['s', (text) => text.toUpperCase()],
  lower: ['s', (text) => text.toLowerCase()],
  title: ['s', (text) => text.replace(/(?<![\p{L}\p{Nd}_])\p{Ll}/gu, (c: string) => c.toUpperCase())],
  untitle: ['s', (text) => text.replace(/(?<!\S)\p{Lu}/gu, (c: string) => c.toLowerCase())],
  swapcase: [
    's',
    (text) => text.replace(/(\p{Lu})|\p{Ll}/gu, (c: string, big?: string) => (big ? c.toLowerCase() : c.toUpperCase())),
  ],
  snakecase: ['s', (text) => joinedWords(text, '_')],
  kebabcase: ['s', (text) => joinedWords(text, '-')],
  camelcase: [
    's',
    (text) => text.replace(/(?:^|(?<=.)[-_ ])(\p{L}|\d)/gu, (_all: string, c: string) => c.toUpperCase()),
  ],
  trim: ['s', (text) => text.trim()],
  trimAll: ['ss', trimAll],
  trimall: ['ss', trimAll],
  trimPrefix: ['ss', (prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)],
  trimSuffix: ['ss', (suffix, text) => (text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text)],
  nospace: ['s', (text) => text.replace(/\s/g, '')],
  initials: ['s', (text) => (text.match(/(?<!\S)\S/gu) ?? []).join('')],
  trunc: ['is', (count, text) => (count < 0 ? text.slice(Number(count)) : text.slice(0, Number(count)))],
  abbrev: [
    'is',
    (width, text) => (width < 4 || text.length <= width ? text : `${text.slice(0, Number(width) - 3)}...`),
  ],
  substr: ['iis', (start, end, text) => text.slice(Math.max(0, Number(start)), end < 0 ? undefined : Number(end))],
  repeat: ['is', (count, text) => repeated(text, count)],
  contains: ['ss', (part, text) => text.includes(part)],
  hasPrefix: ['ss', (prefix, text) => text.startsWith(prefix)],
  hasSuffix: ['ss', (suffix, text) => text.endsWith(suffix)],
  quote: ['a*', (...values) => stringsOf(values).map(quote).join(' ')],
  squote: [
    'a*',
    (...values) =>
      stringsOf(values)
        .map((text) => `'${text}'`)
        .join(' '),
  ],
  cat: ['a*', (...values) => stringsOf(values).join(' ')],
  indent: ['is', indent],
  nindent: ['is', (count, text) => `\n${indent(count, text)}`],
  replace: ['sss', (old, fresh, text) => joined(old === '' ? ['', ...text, ''] : text.split(old), fresh)],
  plural: ['ssi', (one, many, count) => (count === 1n ? one : many)],
  wrap: ['is', (width, text) => wrap(Number(width), '\n', text, false)],
  wrapWith: ['iss', (width, mark, text) => wrap(Number(width), mark, text, true)],
  join: ['sa', (separator, list) => joined(stringsOf(list), separator)],
  sortAlpha: ['a', (list) => stringsOf(list).sort()],
  splitList: ['ss', (separator, text) => text.split(separator)],
  split: ['ss', (separator, text) => numbered(text.split(separator))],
  splitn: ['sis', (separator, count, text) => numbered(splitInto(text.split(separator), Number(count), separator))],

  regexMatch: [
    'ss',
    (pattern, text) => !(goRegex(pattern) instanceof PatternError) && compiled(pattern, text).test(text),
  ],
  mustRegexMatch: ['ss', (pattern, text) => compiled(pattern, text).test(text)],
  regexFind: ['ss', (pattern, text) => compiled(pattern, text).find(text)?.groups[0] ?? ''],
  regexFindAll: [
    'ssi',
    (pattern, text, count) => first(compiled(pattern, text).all(text), count).map(({ groups }) => groups[0]),
  ],
  regexReplaceAll: [
    'sss',
    (pattern, text, fresh) => replaceAll(pattern, text, (match) => expanded(pattern, match, fresh)),
  ],
  regexReplaceAllLiteral: ['sss', (pattern, text, fresh) => replaceAll(pattern, text, () => fresh)],
  regexSplit: ['ssi', regexSplit],
  regexQuoteMeta: ['s', quoteMeta],

  base: ['s', baseOf],
  dir: ['s', folderOf],
  clean: ['s', cleanPath],
  ext: ['s', (path) => /\.[^./]*$/.exec(path)?.[0] ?? ''],
  isAbs: ['s', (path) => path.startsWith('/')],
};

/** Nil is left out. */
function stringsOf(value: unknown): string[] {
  return (Array.isArray(value) ? value : [value]).filter((item) => !isNil(item)).map(sprint);
}

function repeated(text: string, count: bigint): string {
  if (count < 0) refuse('strings: negative Repeat count');
  checkLength(text.length * Number(count));
  return text.repeat(Number(count));
}

function joined(parts: readonly string[], separator: string): string {
  checkLength(parts.reduce((sum, part) => sum + part.length + separator.length, 0));
  return parts.join(separator);
}

function indent(count: bigint, text: string): string {
  const margin = repeated(' ', count);
  return margin + joined(text.split('\n'), `\n${margin}`);
}

function trimAll(cut: string, text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && cut.includes(text.charAt(start))) start++;
  while (start < end && cut.includes(text.charAt(end - 1))) end--;
  return text.slice(start, end);
}

/** `HTTPServer` and `http server` have the same words. */
const joinedWords = (text: string, mark: string): string =>
  text
    .replace(/(?<=[\p{Ll}\d])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})|(?<=\p{L})(?=\d+\p{Ll})|[-_\s]/gu, mark)
    .toLowerCase();

function wrap(wanted: number, mark: string, text: string, breaksWords: boolean): string {
  const width = Math.max(1, wanted);
  const lines: string[] = [];
  let at = 0;
  while (text.length - at > width) {
    const space = at + text.slice(at, at + width + 1).lastIndexOf(' ');
    const end = space >= at ? space : breaksWords ? at + width : text.indexOf(' ', at);
    if (end < 0) break;
    if (text[at] !== ' ') lines.push(text.slice(at, end));
    at = text[at] === ' ' ? at + 1 : end + (text[end] === ' ' ? 1 : 0);
  }
  return joined([...lines, text.slice(at)], mark || '\n');
}

const numbered = (parts: readonly string[]): object => Object.fromEntries(parts.map((part, i) => [`_${i}`, part]));

const splitInto = (parts: readonly string[], count: number, separator: string): readonly string[] =>
  count === 0
    ? []
    : count < 0 || count >= parts.length
      ? parts
      : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)];

const first = <Item>(items: Item[], count: bigint): Item[] => (count < 0 ? items : items.slice(0, Number(count)));

/** Counts the work of searching `text` too. */
function compiled(pattern: string, text = ''): Regex {
  countWork(text.length);
  const regex = goRegex(pattern);
  return regex instanceof PatternError ? refuse(`regexp: Compile(\`${pattern}\`): ${regex.message}`) : regex;
}

function replaceAll(pattern: string, text: string, replacement: (match: Match) => string): string {
  let out = '';
  let at = 0;
  for (const match of compiled(pattern, text).all(text)) {
    out += text.slice(at, match.start) + replacement(match);
    checkLength(out.length);
    at = match.end;
  }
  return out + text.slice(at);
}

/** `$1`, `${1}` and `$name`. */
const expanded = (pattern: string, { groups }: Match, template: string): string =>
  template.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (_all, bare?: string, braced?: string) => {
    const name = bare ?? braced;
    if (name === undefined) return '$';
    return groups[/^\d+$/.test(name) ? Number(name) : compiled(pattern).names.indexOf(name) + 1 || -1] ?? '';
  });

function regexSplit(pattern: string, text: string, count: bigint): string[] {
  if (count === 0n) return [];
  const parts: string[] = [];
  let at = 0;
  let lastStart = -1;
  for (const { start, end } of first(compiled(pattern, text).all(text), count - 1n)) {
    if (end !== 0) parts.push(text.slice(at, start));
    [at, lastStart] = [end, start];
  }
  return lastStart === text.length && text !== '' ? parts : [...parts, text.slice(at)];
}
