import { assume } from './assumptions.ts';
import type { ShellWorld } from './world.ts';

const GROUP = /\{(?:(-?\d+\.\.-?\d+|[a-zA-Z]\.\.[a-zA-Z])(?:\.\.(\d+))?|([^{}]*,[^{}]*))\}/;
const WORDS_MAX = 10_000;

/** The words that `{a,b}`, `{01..10}`, `{0..9..3}` and `{a..z}` stand for. */
export function braces(text: string, world: ShellWorld): string[] {
  const words = wordsOf(text);
  if (words.length <= WORDS_MAX) return words;
  assume(world, `a brace expansion of more than ${WORDS_MAX} words`, 'the rest is left out');
  return words.slice(0, WORDS_MAX);
}

/** Stops soon after it has too many. */
function wordsOf(text: string): string[] {
  const group = GROUP.exec(text);
  if (!group) return [text];
  const [all, range, step, list = ''] = group;
  const before = text.slice(0, group.index);
  if (before.includes('{')) return [text];
  const endings = wordsOf(text.slice(group.index + all.length));
  const items = range ? itemsOf(range, Number(step) || 1) : list.split(',');
  return items
    .slice(0, WORDS_MAX / endings.length + 1)
    .flatMap((item) => endings.map((ending) => before + item + ending));
}

function itemsOf(range: string, step: number): string[] {
  const ends = range.split('..');
  const isNumeric = /\d/.test(range);
  const [from = 0, to = 0] = ends.map((end) => (isNumeric ? Number(end) : end.charCodeAt(0)));
  const width = ends.some((end) => /^0\d/.test(end)) ? Math.max(...ends.map(({ length }) => length)) : 0;
  const length = Math.min(Math.floor(Math.abs(to - from) / step) + 1, WORDS_MAX + 1) || 1;
  return Array.from({ length }, (_, i) => from + i * step * Math.sign(to - from)).map((item) =>
    isNumeric ? String(item).padStart(width, '0') : String.fromCharCode(item),
  );
}
