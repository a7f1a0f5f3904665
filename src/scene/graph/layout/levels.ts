/** Gives each slot its height above the others, so that lines are short and, where they can be, straight. */
import { clamp } from '../../kit/geometry.ts';
import { type FrameRoom, levelOf, ROW_GAP, type Slot, type Span, UNFRAMED } from './types.ts';

const LANE_GAP = 10;
const FRAME_GAP = 14;

interface Range {
  readonly top: number;
  readonly bottom: number;
}

/** The slots of one column and one frame, and the room that they have. */
interface Run extends Range {
  readonly slots: readonly Slot[];
}

export interface Levels {
  readonly height: number;
  readonly frames: readonly Range[];
}

export function level(columns: readonly (readonly Slot[])[], spans: readonly Span[], room: FrameRoom): Levels {
  const { height, frames } = framesOf(columns, spans, room);
  const runs = columns.map((column, i) =>
    [...new Set(column.map(({ frame }) => frame))].map((frame): Run => {
      const slots = inFrame(column, frame);
      const own = frames[frame];
      if (own) return { slots, top: own.top + room.top, bottom: own.bottom - room.bottom };
      return { slots, top: below(frames, spans, [i, i]), bottom: height };
    }),
  );
  for (const run of runs.flat()) settle(run, () => (run.top + run.bottom) / 2);
  for (const side of ['before', 'after', 'before', 'after', 'before'] as const)
    for (const run of (side === 'before' ? runs : runs.toReversed()).flat())
      settle(run, (slot) => meanLevel([slot[side], slot.before, slot.after, slot.beside, [slot]]));
  for (const run of runs.flat()) straighten(run, ({ before }) => before);
  for (const run of runs.toReversed().flat()) straighten(run, ({ after }) => after, true);
  if (frames.length === 1) alignChain(runs.flat());
  if (frames.length > 0) return { height, frames };
  const all = columns.flat();
  const top = Math.min(...all.map(({ y }) => y));
  for (const slot of all) slot.y -= top;
  return { height: Math.max(...all.map((slot) => slot.y + slot.height)), frames };
}

/** Nodes that each have a column to themselves stand on one line, if the lanes beside them leave room for that. */
function alignChain(runs: readonly Run[]): void {
  const nodesOf = ({ slots }: Run): Slot[] => slots.filter(({ isLane }) => !isLane);
  if (runs.some((run) => nodesOf(run).length !== 1)) return;
  const [lead] = runs.toSorted((one, other) => stacked(other.slots) - stacked(one.slots)).flatMap(nodesOf);
  for (const run of runs)
    straighten(run, ({ isLane, before }) => (isLane || !lead ? before.filter((one) => one.isLane) : [lead]));
}

const inFrame = (column: readonly Slot[], frame: number): Slot[] => column.filter((slot) => slot.frame === frame);

const overlap = ([first, last]: Span, other: Span | undefined): boolean =>
  other !== undefined && other[0] <= last && first <= other[1];

const below = (frames: readonly Range[], spans: readonly Span[], span: Span): number =>
  Math.max(0, ...frames.map(({ bottom }, i) => (overlap(span, spans[i]) ? bottom + FRAME_GAP : 0)));

/** Frames that share a column stand one below the other, and the lowest takes the room that is left. */
function framesOf(columns: readonly (readonly Slot[])[], spans: readonly Span[], room: FrameRoom): Levels {
  const tallest = (frame: number, [first, last]: Span): number =>
    Math.max(...columns.slice(first, last + 1).map((column) => stacked(inFrame(column, frame))));
  const frames: Range[] = [];
  for (const [i, span] of spans.entries()) {
    const top = below(frames, spans, span);
    frames.push({ top, bottom: top + Math.max(room.height, room.top + tallest(i, span) + room.bottom) });
  }
  const restOf = (span: Span): number =>
    columns.slice(span[0], span[1] + 1).some((column) => column.at(-1)?.frame === UNFRAMED)
      ? FRAME_GAP + tallest(UNFRAMED, span)
      : 0;
  const height = Math.max(
    ...columns.map((column) => stacked(inFrame(column, UNFRAMED))),
    ...spans.map((span, i) => (frames[i]?.bottom ?? 0) + restOf(span)),
  );
  const isLowest = (span: Span, i: number): boolean => !spans.slice(i + 1).some((other) => overlap(span, other));
  return {
    height,
    frames: spans.map((span, i) => ({
      ...(frames[i] as Range),
      ...(isLowest(span, i) && { bottom: height - restOf(span) }),
    })),
  };
}

const gapBetween = (one: Slot, other: Slot): number =>
  one.isLane && other.isLane ? LANE_GAP : one.isLane || other.isLane ? LANE_GAP + 3 : ROW_GAP;

/** Where each slot would be if all were pushed to the top. */
function offsetsOf(slots: readonly Slot[]): number[] {
  let y = 0;
  return slots.map((slot, i) => {
    const above = slots[i - 1];
    if (above !== undefined) y += above.height + gapBetween(above, slot);
    return y;
  });
}

const stacked = (slots: readonly Slot[]): number => (offsetsOf(slots).at(-1) ?? 0) + (slots.at(-1)?.height ?? 0);

/** Of the first list that has any. */
function meanLevel(lists: readonly (readonly Slot[])[]): number {
  const slots = lists.find(({ length }) => length > 0) ?? [];
  return slots.reduce((sum, slot) => sum + levelOf(slot), 0) / slots.length;
}

/** Puts slots as near to their wanted levels as their order allows: those that would overlap move as one group. */
function settle({ slots, top, bottom }: Run, wanted: (slot: Slot) => number): void {
  const offsets = offsetsOf(slots);
  const groups: { sum: number; count: number }[] = [];
  for (const [i, slot] of slots.entries()) {
    const group = { sum: wanted(slot) - slot.anchor - (offsets[i] ?? 0), count: 1 };
    for (let last = groups.at(-1); last && last.sum / last.count > group.sum / group.count; last = groups.at(-1)) {
      group.sum += last.sum;
      group.count += last.count;
      groups.pop();
    }
    groups.push(group);
  }
  const lowest = bottom - stacked(slots);
  let next = 0;
  for (const { sum, count } of groups) {
    const shift = clamp(Math.round(sum / count), top, lowest);
    for (const end = next + count; next < end; next++) (slots[next] as Slot).y = shift + (offsets[next] ?? 0);
  }
}

/** A node moves at most this far to be level with a neighbour. */
const MOST_MOVED = 60;

/**
 * Brings slots exactly level with their nearest neighbour, lanes first. Each may push aside those that are not straight
 * yet. With `keeps`, what is level with a slot on its left stays.
 */
function straighten({ slots, top, bottom }: Run, neighbours: (slot: Slot) => readonly Slot[], keeps = false): void {
  const offsets = offsetsOf(slots);
  const shiftOf = (i: number): number => (slots[i]?.y ?? 0) - (offsets[i] ?? 0);
  const isLevel = (slot: Slot): boolean => slot.before.some((one) => levelOf(one) === levelOf(slot));
  const fixed = new Set(keeps ? [...slots.keys()].filter((i) => isLevel(slots[i] as Slot)) : []);
  const wishes = slots.flatMap((slot, i) =>
    neighbours(slot).map((other) => ({ slot, i, y: levelOf(other) - slot.anchor })),
  );
  const distance = ({ slot, y }: (typeof wishes)[number]): number => Math.abs(y - slot.y);
  for (const wish of wishes.sort((a, b) => +b.slot.isLane - +a.slot.isLane || distance(a) - distance(b))) {
    const { slot, i, y } = wish;
    const shift = y - (offsets[i] ?? 0);
    const isFree =
      shift >= top &&
      shift <= bottom - stacked(slots) &&
      [...fixed].every((n) => n !== i && (n < i ? shiftOf(n) <= shift : shiftOf(n) >= shift));
    if (!isFree || (!slot.isLane && distance(wish) > MOST_MOVED)) continue;
    for (const [n, one] of slots.entries())
      one.y = (offsets[n] ?? 0) + (n === i ? shift : (n < i ? Math.min : Math.max)(shift, shiftOf(n)));
    fixed.add(i);
  }
}
