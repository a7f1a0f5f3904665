/** The sizes that the layout and the drawing agree on, in the units of a sheet. Its usual type has 19 of them. */

import { textWidth } from '../kit/drawing/measure.ts';
import { bottom, type Rect, rect, right, type Size } from '../kit/geometry.ts';
import { reworded } from '../kit/sheet/own-words.ts';
import { SMALL, typeSize } from '../kit/sheet/type.ts';

export const GAP = 8;
/** The height of a line of text. */
export const LINE = 24;
/** A node's name plate. */
export const PLATE = 52;
/** A component, and the line in which it stands. */
export const PART = 42;
/** An object as the API server has it, and the line in which it stands. */
export const RECORD = 34;
export const RECORD_PITCH = 40;
/** A line of the API server's table. */
export const TABLE_LINE = 33;
/** The line of a Service, and its pipe. */
export const BAR_PITCH = 36;
export const PIPE = 9;
export const METERS = 84;
export const STEPPER = 92;
export const SWITCH = 34;
/** What can be pressed is at least so large, which is 24 px beside the smallest type. */
export const TARGET = 33;

export type Placed<T> = T & { readonly area: Rect };

/** The width of words, as a figure's author may have reworded them. */
export const widthOf = (words: string, isBold = false, size: number = SMALL): number =>
  textWidth(reworded(words), { size: typeSize(size), isBold });

/** The first of these wordings that fits, or else the last. */
export const fitting = (width: number, wordings: readonly string[], isBold = false): string =>
  wordings.find((words) => widthOf(words, isBold) <= width) ?? wordings.at(-1) ?? '';

/** Puts things side by side from the room's upper left corner, in as many lines as they need. */
export function flow<T>(all: readonly T[], room: Rect, sizeOf: (one: T) => Size): Placed<T>[] {
  let { x, y } = room;
  let lineEnd = y;
  return all.map((one) => {
    const { width, height } = sizeOf(one);
    if (x > room.x && x + width > right(room)) {
      x = room.x;
      y = lineEnd + RECORD_PITCH - RECORD;
    }
    const area = rect(x, y, Math.min(width, room.width), height);
    x = right(area) + 6;
    lineEnd = Math.max(lineEnd, bottom(area));
    return { ...one, area };
  });
}

/** Where the lowest of some things ends, or else `least`. */
export const endOf = (things: readonly { readonly area: Rect }[], least: number): number =>
  Math.max(least, ...things.map(({ area }) => bottom(area)));
