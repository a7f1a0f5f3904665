/** A card that is filled from the top, line by line, and is as high as what it holds. */
import { FAINT, SOFT, TRACK } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { type Item, type Items, icon, row, SMALL, type TextStyle, text } from '../../kit/drawing/row.ts';
import type { Focus } from '../../kit/focus.ts';
import { clamp, type Point, type Rect, rect } from '../../kit/geometry.ts';
import { TEXT } from '../../kit/node-text.ts';
import type { Action, Box, Colour, Mark, Paint } from '../../kit/scene.ts';

/** Where a card begins, and how wide it is. */
export interface Slot extends Point {
  readonly width: number;
}

/** The card first, then the boxes that lie on it. */
export type Card = readonly [Box, ...Box[]];

export const LINE_HEIGHT = 20;
export const HEADING_HEIGHT = 26;
const PARAGRAPH_LINE = 17;
const MARGIN = 5;

export class CardWriter {
  readonly marks: Mark[] = [];
  readonly boxes: Box[] = [];
  /** The ends of a line, and the top of the next one, in the card's own coordinates. */
  readonly left: number;
  readonly right: number;
  y = MARGIN;

  readonly slot: Slot;

  constructor(slot: Slot, pad = 12) {
    this.slot = slot;
    this.left = pad;
    this.right = slot.width - pad;
  }

  get width(): number {
    return this.right - this.left;
  }

  /** Takes room for a line, and returns its middle. */
  take(height: number = LINE_HEIGHT): number {
    this.y += height;
    return this.y - height / 2;
  }

  line(left: Items, right: Items = [], height: number = LINE_HEIGHT, indent = 0): void {
    this.marks.push(...row(this.left + indent, this.right, this.take(height), left, right));
  }

  paragraph(words: string, style: TextStyle = {}, most = 3, indent = 0): void {
    const type = { size: SMALL, ...style };
    for (const line of wrap(words, type, this.width - indent, most))
      this.line([text(line, type)], [], PARAGRAPH_LINE, indent);
  }

  /** The place for another box, in the scene's coordinates. */
  next(indent = 0): Slot {
    return { x: this.slot.x + this.left + indent, y: this.slot.y + this.y, width: this.width - indent };
  }

  /** Lays a card at `next()`. */
  add(card: Card, gap = 4): void {
    this.boxes.push(...card);
    this.y += card[0].height + gap;
  }

  /** A line that can be pressed. */
  control(id: string, label: string, action: Action, left: Items, right: Items = [], indent = 0): void {
    const area = { ...this.next(indent), height: CONTROL_HEIGHT };
    const marks = row(0, area.width, CONTROL_HEIGHT / 2, left, right);
    this.add([{ id, layer: 'control', ...area, marks, label, action }], 0);
  }

  /** The line that unfolds more of a list, or folds it again; nothing if the list is short. */
  foldControl({ name, shown, least }: Fold, total: number, indent = 0): void {
    if (total <= least) return;
    const isAll = shown >= total;
    const label = isAll ? TEXT.fewer : TEXT.more(total - shown);
    const action: Action = { do: 'choose', name, value: isAll ? '' : `${Math.max(2, shown) * UNFOLDING}` };
    this.control(`fold/${name}`, label, action, [note(label, SOFT), icon(isAll ? 'up' : 'down', SOFT, 13)], [], indent);
  }

  finish(box: Omit<Box, keyof Rect | 'marks'>, paint: Paint, leastHeight = 0): Card {
    const area = { ...this.slot, height: Math.max(leastHeight, this.y + MARGIN) };
    return [{ ...box, ...area, marks: [ground(area, 9, paint), ...this.marks] }, ...this.boxes];
  }
}

export const CONTROL_HEIGHT = 24;
/** Each press shows so many times as much. */
const UNFOLDING = 5;

export interface Fold {
  readonly name: string;
  /** How many entries are shown now, and how many at first. */
  readonly shown: number;
  readonly least: number;
}

export const foldOf = ({ choices }: Focus, name: string, least: number): Fold => ({
  name,
  least,
  shown: Math.max(least, Number(choices?.[name]) || 0),
});

export const note = (words: string, colour: Colour = FAINT): Item => text(words, { size: SMALL, colour });

const BAR_HEIGHT = 6;

/** A bar that is filled to a fraction, with a tick at another. */
export function bar(width: number, fraction: number, fill: Colour, tick?: number): Item {
  const filled = fraction > 0 ? clamp(fraction * width, 3, width) : 0;
  const piece = (x: number, y: number, length: number, colour: Colour): Mark => ({
    type: 'rect',
    ...rect(x, y - BAR_HEIGHT / 2, length, BAR_HEIGHT),
    radius: BAR_HEIGHT / 2,
    fill: colour,
  });
  return {
    width,
    draw(x, y) {
      const marks = [piece(x, y, width, TRACK), piece(x, y, filled, fill)];
      if (tick === undefined) return marks;
      return [...marks, { type: 'rect', ...rect(x + clamp(tick * width, 1, width - 1) - 1, y - 5, 2, 10), fill: SOFT }];
    },
  };
}
