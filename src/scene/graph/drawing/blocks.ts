/** Cards are made of blocks. A block knows the size that it needs, and draws itself into the area that it gets. */
import { unbreakable } from '../../../words/writing.ts';
import { INK, SOFT } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { type Type, textWidth } from '../../kit/drawing/measure.ts';
import { group, type Item, type Items, row, text } from '../../kit/drawing/row.ts';
import { point, type Rect, rect, right, type Size } from '../../kit/geometry.ts';
import type { Box, Colour, Mark, Paint } from '../../kit/scene.ts';
import { placed, shifted } from '../../kit/sheet/marks.ts';

export interface Block extends Size {
  draw(area: Rect): (Mark | Box)[];
}

/** Conditions can be written in place. */
export type Blocks = readonly (Block | false | undefined | '')[];

/** What a box is and does, apart from its place and its looks. */
export type Behaviour = Pick<Box, 'id'> & Partial<Omit<Box, keyof Rect | 'marks'>>;

/** No text in the graph is smaller. */
export const NOTE = 15;
export const LINE_HEIGHT = 20;

export const note = (words: string, colour: Colour = SOFT): Item => text(words, { size: NOTE, colour });

export const strong = (words: string, colour: Colour = INK): Item =>
  text(words, { size: NOTE, colour, isBold: true, isName: true });

export const line = (left: Items, end: Items = [], height: number = LINE_HEIGHT): Block => ({
  width: group([...left, ...end], 6).width,
  height,
  draw: (area) => row(area.x, right(area), area.y + height / 2, left, end),
});

export const gap = (height: number): Block => line([], [], height);

/** It says less or is cut where it lacks room, so what it says never moves the layout. */
export const yielding = (block: Block): Block => ({ ...block, width: 0 });

export const sentence = (words: string, widest: number, colour: Colour = SOFT): Block =>
  stack(linesOf(words, { size: NOTE }, widest).map((one) => line([note(one, colour)])));

/** One below the other, within margins. */
export function stack(blocks: Blocks, across = 0, down = 0): Block {
  const all = blocks.flatMap((one) => one || []);
  return {
    width: Math.max(0, ...all.map(({ width }) => width)) + 2 * across,
    height: all.reduce((sum, { height }) => sum + height, 2 * down),
    draw(area) {
      let y = area.y + down;
      return all.flatMap(({ draw, height }) => {
        y += height;
        return draw(rect(area.x + across, y - height, area.width - 2 * across, height));
      });
    },
  };
}

/** Side by side. The block with the index `flexible` takes the width that the others leave. */
export function beside(blocks: Blocks, between: number, flexible = -1): Block {
  const all = blocks.flatMap((one) => one || []);
  const width = all.reduce((sum, one) => sum + one.width, between * Math.max(0, all.length - 1));
  const height = Math.max(0, ...all.map((one) => one.height));
  return {
    width,
    height,
    draw(area) {
      let { x } = area;
      return all.flatMap((one, i) => {
        const cell = rect(
          x,
          area.y + (height - one.height) / 2,
          one.width + (i === flexible ? area.width - width : 0),
          one.height,
        );
        x = right(cell) + between;
        return one.draw(cell);
      });
    },
  };
}

/** Side by side, in as many rows as they need. */
export function flowing(blocks: Blocks, widest: number, between: number): Block {
  const rows: Block[][] = [];
  for (const block of blocks.flatMap((one) => one || [])) {
    const last = rows.at(-1);
    if (last && beside([...last, block], between).width <= widest) last.push(block);
    else rows.push([{ ...block, width: Math.min(block.width, widest) }]);
  }
  return stack(rows.map((all) => stack([beside(all, between)], 0, 2)));
}

export const painted = (paint: Paint, radius: number, block: Block): Block => ({
  ...block,
  draw: (area) => [placed(ground(area, radius, paint), point(-area.x, -area.y), 1), ...block.draw(area)],
});

/** Makes a block a box of its own, which can be named, selected or pressed. */
export const boxed = (behaviour: Behaviour, block: Block): Block => ({
  ...block,
  draw: (area) => boxesOf(behaviour, block, area),
});

/** The block's own box, and then those inside it. */
export function boxesOf(behaviour: Behaviour, block: Block, area: Rect): Box[] {
  const drawn = block.draw({ ...area, x: 0, y: 0 });
  const marks = drawn.flatMap((one) => ('id' in one ? [] : one));
  const inner = drawn.flatMap((one) => ('id' in one ? { ...one, ...shifted(one, area.x, area.y) } : []));
  return [{ layer: 'item', ...behaviour, ...area, marks }, ...inner];
}

/** Breaks between words, and within a long word after its punctuation, or anywhere as a last resort. */
export function linesOf(words: string, type: Type, widest: number): string[] {
  const fits = (piece: string): boolean => textWidth(piece.trimEnd(), type) <= widest;
  const pieces = unbreakable(words)
    .flatMap((word) => (fits(word) ? word : word.split(/(?<=[-._/])/)))
    .flatMap((piece) => (fits(piece) ? piece : [...piece]));
  const lines: string[] = [];
  for (const piece of pieces)
    if (lines.length > 0 && fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece);
  return lines.map((line) => line.trimEnd());
}
