import { Failure } from '../failure.ts';
import { type Match, regex } from '../regex.ts';
import { literal } from '../regex-syntax.ts';
import type { Io } from '../world.ts';
import { each, exists, isDirectory, linkOf, NO_SUCH_FILE, orInput, print, readLines, tree } from './io.ts';
import { amountOf, type Options, readOptions } from './options.ts';

/** Prints the lines that match. */
export function grep(argv: readonly string[], io: Io): number {
  const options = readOptions(
    argv.map((word, i) => (/^(-e|--)$/.test(argv[i - 1] ?? '') ? word : word.replace(/^-(?=\d+$)/, '-C'))),
    'e f m A B C regexp max-count after-context before-context context',
  );
  const { operands, has } = options;
  const given = [...options.values('e', 'regexp'), ...options.values('f').flatMap((path) => readLines(io, [path]))];
  const patterns = has('e', 'regexp', 'f') ? given : operands.shift()?.split('\n');
  if (patterns === undefined) throw new Failure('a pattern is needed', 2);
  const matchesOf = matcher(patterns, options);
  const below = (path: string): string[] =>
    tree(io, path, Infinity, has('R')).filter(
      (inner) => !isDirectory(io, inner) && (has('R') || inner === path || !linkOf(io, inner)),
    );
  const paths = has('r', 'R') ? (operands.length > 0 ? operands : ['.']).flatMap(below) : orInput(operands);
  const isNamed = !has('h') && (has('H', 'r', 'R') || paths.length > 1);
  let isFound = false;
  const status = each(has('s') ? { ...io, err: () => {} } : io, 'grep', paths, (path) => {
    if (path !== '-' && !exists(io, path) && !io.world.mayHave(io.path(path)))
      throw new Failure(`${path}: ${NO_SUCH_FILE}`, 2);
    const lines = readLines(io, [path]);
    const isInverted = has('v', 'invert-match');
    const hits = lines
      .flatMap((line, n) => (matchesOf(line).length > 0 !== isInverted ? [n] : []))
      .slice(0, Number(options.value('m', 'max-count') ?? Infinity));
    isFound ||= hits.length > 0;
    const label = (n: number, mark = ':'): string => (isNamed ? path + mark : '') + (has('n') ? n + 1 + mark : '');
    const parts = (n: number): string[] =>
      matchesOf(lines[n] as string).flatMap(({ groups: [text] }) => (text ? [label(n) + text] : []));
    if (has('q', 'quiet', 'silent')) return;
    if (has('l', 'L')) print(io, hits.length > 0 === has('l') ? [path] : []);
    else if (has('c', 'count')) print(io, [(isNamed ? `${path}:` : '') + hits.length]);
    else print(io, has('o', 'only-matching') ? hits.flatMap(parts) : withContext(lines, hits, options, label));
  });
  return isFound && (status === 0 || has('q')) ? 0 : status || 1;
}

function matcher(patterns: readonly string[], { has }: Options): (line: string) => Match[] {
  const isFixed = has('F', 'fixed-strings');
  const dialect = has('P', 'perl-regexp') ? 'perl' : isFixed || has('E', 'extended-regexp') ? 'extended' : 'basic';
  const all = patterns.map((text) => regex(isFixed ? literal(text) : text, dialect, has('i', 'ignore-case')));
  const fits = (line: string, { start, end }: Match): boolean =>
    has('x') ? end - start === line.length : !has('w') || !/\w/.test((line[start - 1] ?? '') + (line[end] ?? ''));
  return (line) => all.flatMap((one) => one.all(line)).filter((match) => fits(line, match));
}

function withContext(
  lines: readonly string[],
  hits: readonly number[],
  { value }: Options,
  label: (n: number, mark: string) => string,
): string[] {
  const before = amountOf(value('B', 'C', 'before-context', 'context') ?? '0');
  const after = amountOf(value('A', 'C', 'after-context', 'context') ?? '0');
  const isHit = new Set(hits);
  const shown: string[] = [];
  let next = 0;
  for (const hit of hits) {
    if (hit - before > next && shown.length > 0 && before + after > 0) shown.push('--');
    for (next = Math.max(next, hit - before); next <= hit + after && next < lines.length; next++)
      shown.push(label(next, isHit.has(next) ? ':' : '-') + lines[next]);
  }
  return shown;
}
