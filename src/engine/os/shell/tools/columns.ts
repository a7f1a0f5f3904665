import { Failure } from '../failure.ts';
import { withRanges } from '../regex-syntax.ts';
import type { Io } from '../world.ts';
import { unescaped } from './format.ts';
import { orInput, print, read, readLines, wordsOf } from './io.ts';
import { readOptions } from './options.ts';

/** Prints some fields or characters of each line. */
export function cut(argv: readonly string[], io: Io): number {
  const { operands, has, value } = readOptions(argv, 'd f c b delimiter fields characters');
  const list = value('f', 'c', 'b', 'fields', 'characters');
  if (!list || /[^-,\d]/.test(list)) throw new Failure('expected a list of bytes, characters, or fields');
  const ranges = list.split(',').map((range) => range.split('-'));
  const isListed = (n: number): boolean =>
    ranges.some(([from, to = from]) => n >= Number(from) && n <= Number(to || n));
  const mark = has('f', 'fields') ? (value('d', 'delimiter') ?? '\t') : '';
  const isComplement = has('complement');
  const chosen = (line: string): string[] => {
    if (!line.includes(mark)) return has('s') ? [] : [line];
    return [
      line
        .split(mark)
        .filter((_, n) => isListed(n + 1) !== isComplement)
        .join(mark),
    ];
  };
  return print(io, readLines(io, operands).flatMap(chosen));
}

/** Replaces, deletes or squeezes characters. */
export function tr(argv: readonly string[], io: Io): number {
  const { operands, has } = readOptions(argv, '', true);
  const [from, to = ''] = operands.map(charactersOf);
  if (from === undefined || (to === '' && !has('d', 's'))) throw new Failure('missing operand');
  const isComplement = has('c', 'C');
  const deletes = has('d');
  const squeezes = has('s');
  const out: string[] = [];
  for (const c of read(io)) {
    const isMeant = from.includes(c) !== isComplement;
    if (isMeant && deletes) continue;
    const next = isMeant ? (to[from.lastIndexOf(c)] ?? to.at(-1) ?? c) : c;
    if (!squeezes || out.at(-1) !== next || !(to === '' ? isMeant : to.includes(next))) out.push(next);
  }
  io.out(out.join(''));
  return 0;
}

function charactersOf(set: string): string {
  return withRanges(unescaped(set)).replace(/.-./gs, (range) => {
    const first = range.charCodeAt(0);
    const last = range.charCodeAt(2);
    return Array.from({ length: last - first + 1 }, (_, n) => String.fromCharCode(first + n)).join('');
  });
}

/** Joins the lines of files side by side, or those of each file into one. */
export function paste(argv: readonly string[], io: Io): number {
  const { operands, has, value } = readOptions(argv, 'd');
  const mark = unescaped(value('d') ?? '\t').slice(0, 1);
  const paths = orInput(operands);
  const input = paths.includes('-') ? readLines(io, []) : [];
  const files = paths.map((path) => (path === '-' ? input : readLines(io, [path])));
  if (has('s'))
    return print(
      io,
      files.map((lines) => lines.join(mark)),
    );
  while (files.some((lines) => lines.length > 0)) print(io, [files.map((lines) => lines.shift() ?? '').join(mark)]);
  return 0;
}

/** `column -t`: lines as a table. */
export function column(argv: readonly string[], io: Io): number {
  const { operands, value } = readOptions(argv, 's');
  const mark = value('s');
  const rows = readLines(io, operands)
    .filter(Boolean)
    .map((line) => (mark ? line.split(mark) : wordsOf(line)));
  const widths: number[] = [];
  for (const row of rows) for (const [n, cell] of row.entries()) widths[n] = Math.max(widths[n] ?? 0, cell.length);
  return print(
    io,
    rows.map((row) =>
      row
        .map((cell, n) => cell.padEnd(widths[n] ?? 0))
        .join('  ')
        .trimEnd(),
    ),
  );
}
