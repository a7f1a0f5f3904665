/** Orders the slots of each column so that few lines cross. */
import type { Slot } from './types.ts';

/** The work is about this many slots, however many tries that makes. */
const EFFORT = 600;
const MOST_TRIES = 16;
/** A longer column is only sorted. */
const MOST_SIFTED = 60;

/** A view is drawn several times a second, and its structure seldom changes. */
const known = new Map<string, readonly (readonly number[])[]>();
const MOST_KNOWN = 64;

export function order(columns: readonly Slot[][]): void {
  const given = columns.map((column) => [...column]);
  columns.forEach(number);
  const places = (slots: readonly Slot[]): string => slots.map(({ place }) => place).join('.');
  const id = columns
    .map((all) => all.map((one) => `${one.frame}:${places(one.after)}:${places(one.beside)}`))
    .join('|');
  const best = known.get(id) ?? search(columns, given);
  if (known.size >= MOST_KNOWN) known.clear();
  known.set(id, best);
  for (const [i, column] of columns.entries()) {
    for (const [n, slot] of (given[i] ?? []).entries()) slot.place = best[i]?.[n] ?? 0;
    column.sort((one, other) => one.place - other.place);
  }
}

/** The first try begins with the given order, and wins unless another has fewer crossings. */
function search(columns: readonly Slot[][], given: readonly (readonly Slot[])[]): number[][] {
  let best = [] as number[][];
  let least = Infinity;
  let seed = 1;
  const random = (): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed;
  };
  const tries = Math.min(MOST_TRIES, Math.ceil(EFFORT / columns.flat().length));
  for (let n = 0; n < tries && least > 0; n++) {
    for (const column of columns) sortBy(column, n === 0 ? ({ place }) => place : random);
    for (const side of ['before', 'after', 'before'] as const)
      for (const column of side === 'before' ? columns : columns.toReversed())
        sortBy(column, (slot) => wantedPlace(slot, side, column.length, columns));
    for (let round = 0; round < 4 && columns.map(sift).includes(true); round++);
    const cost = columns.reduce((sum, column) => sum + costOf(column), 0);
    if (cost < least) [best, least] = [given.map((column) => column.map(({ place }) => place)), cost];
  }
  return best;
}

function number(column: readonly Slot[]): void {
  for (const [i, slot] of column.entries()) slot.place = i;
}

function sortBy(column: Slot[], keyOf: (slot: Slot) => number): void {
  const keys = new Map(column.map((slot) => [slot, keyOf(slot)]));
  column.sort((one, other) => one.frame - other.frame || (keys.get(one) ?? 0) - (keys.get(other) ?? 0));
  number(column);
}

/** From 0 to 1, and beyond for a slot without lines. */
function wantedPlace(slot: Slot, side: 'before' | 'after', length: number, columns: readonly Slot[][]): number {
  if (slot.before.length + slot.after.length + slot.beside.length === 0) return 2;
  const others = slot[side].length > 0 ? slot[side] : slot.isLane ? slot.beside : [];
  const shares = others.map(({ place, column }) => (place + 0.5) / (columns[column]?.length ?? 1));
  return shares.length === 0 ? (slot.place + 0.5) / length : shares.reduce((a, b) => a + b) / shares.length;
}

function crossings(upper: readonly Slot[], lower: readonly Slot[]): number {
  let count = 0;
  for (const one of upper) for (const other of lower) if (one.place > other.place) count++;
  return count;
}

/** What it costs that one slot is above another. A line that turns back crosses what lies between its ends. */
function costOfPair(upper: Slot, lower: Slot): number {
  const around = upper.beside.filter((one) => one !== lower && one.place > lower.place).length;
  const back = lower.beside.filter((one) => one !== upper && one.place < upper.place).length;
  return crossings(upper.before, lower.before) + crossings(upper.after, lower.after) + around + back;
}

function costOf(column: readonly Slot[]): number {
  let sum = 0;
  for (const [i, upper] of column.entries()) for (const lower of column.slice(i + 1)) sum += costOfPair(upper, lower);
  return sum;
}

/** Moves each slot to the best place in its frame, and says whether any has moved. */
function sift(column: Slot[]): boolean {
  let hasMoved = false;
  for (const slot of column.length > MOST_SIFTED ? [] : [...column]) {
    let best = slot.place;
    let least = 0;
    for (const step of [-1, 1])
      for (let [at, change] = [slot.place + step, 0]; column[at]?.frame === slot.frame; at += step) {
        const other = column[at] as Slot;
        change += step * (costOfPair(other, slot) - costOfPair(slot, other));
        if (change < least) [best, least] = [at, change];
      }
    if (best === slot.place) continue;
    column.splice(best, 0, ...column.splice(slot.place, 1));
    number(column);
    hasMoved = true;
  }
  return hasMoved;
}
