import { NotModelled } from '../assumptions.ts';
import type { Io } from '../world.ts';
import { print, readLines, wordsOf, write } from './io.ts';
import { readOptions } from './options.ts';

type Order = (a: string, b: string) => number;

const compare = <T>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);

/** Sorts lines, by bytes or as numbers, sizes or versions. */
export function sort(argv: readonly string[], io: Io): number {
  const { operands, has, value, values } = readOptions(argv, 'k t o key field-separator');
  const names = [['n', 'g', 'numeric', 'numeric-sort'], ['r', 'reverse'], ['h'], ['V', 'version-sort'], ['f']];
  const flags = names.flatMap((same) => (has(...same) ? same.slice(0, 1) : [])).join('');
  const keys = has('k', 'key') ? values('k', 'key') : [''];
  const orders = keys.map((key) => orderOf(key, key.replace(/[\d.,]/g, '') || flags, value('t', 'field-separator')));
  if (!has('s', 'u', 'unique')) orders.push(orderOf('', flags.replace(/[^r]/g, ''), undefined));
  const order: Order = (a, b) => orders.reduce((found, next) => found || next(a, b), 0);
  const sorted = readLines(io, operands).sort(order);
  const isNew = (line: string, n: number): boolean => n === 0 || order(sorted[n - 1] as string, line) !== 0;
  const lines = has('u', 'unique') ? sorted.filter(isNew) : sorted;
  write(io, value('o') ?? '/dev/stdout', lines.map((line) => `${line}\n`).join(''));
  return 0;
}

function orderOf(key: string, flags: string, separator: string | undefined): Order {
  const [from = 1, to] = key.split(',').map((part) => Number.parseInt(part, 10));
  const keyOf = (line: string): string | number => {
    const text = key === '' ? line : (separator ? line.split(separator) : wordsOf(line)).slice(from - 1, to).join(' ');
    const power = flags.includes('h') ? ' KMGT'.indexOf(/^[\s\d.]*([KMGT])/.exec(text)?.[1] ?? ' ') : 0;
    if (/[ngh]/.test(flags)) return (Number.parseFloat(text) || 0) * 1024 ** power;
    if (flags.includes('V')) return text.replace(/\d+/g, (digits) => digits.padStart(20, '0'));
    return flags.includes('f') ? text.toUpperCase() : text;
  };
  return (a, b) => compare(keyOf(a), keyOf(b)) * (flags.includes('r') ? -1 : 1);
}

/** Prints each run of equal lines once. */
export function uniq(argv: readonly string[], io: Io): number {
  const { operands, has } = readOptions(argv);
  const runs: { line: string; count: number }[] = [];
  for (const line of readLines(io, operands.slice(0, 1))) {
    const last = runs.at(-1);
    if (last && (last.line === line || (has('i') && last.line.toLowerCase() === line.toLowerCase()))) last.count++;
    else runs.push({ line, count: 1 });
  }
  const shown = runs.filter(({ count }) => !has(count === 1 ? 'd' : 'u'));
  return print(
    io,
    shown.map(({ line, count }) => (has('c', 'count') ? `${String(count).padStart(7)} ${line}` : line)),
  );
}

const RANGE_MAX = 100_000;

/** Prints lines, words or a range of numbers in an order of chance. */
export function shuf(argv: readonly string[], io: Io): number {
  const { operands, has, value } = readOptions(argv, 'i n');
  const [from = 0, to = 0] = value('i')?.split('-').map(Number) ?? [];
  const count = Number(value('n') ?? Infinity);
  if (to - from >= RANGE_MAX) {
    if (count > RANGE_MAX) throw new NotModelled(`shuffling more than ${RANGE_MAX} numbers`);
    const drawn = new Set<number>();
    while (drawn.size < count) drawn.add(from + Math.floor(io.world.random() * (to - from + 1)));
    return print(io, [...drawn]);
  }
  const range = Array.from({ length: to - from + 1 }, (_, n) => String(from + n));
  const left = has('i') ? range : has('e') ? operands : readLines(io, operands);
  const length = Math.min(left.length, count);
  return print(
    io,
    Array.from({ length }).flatMap(() => left.splice(Math.floor(io.world.random() * left.length), 1)),
  );
}
