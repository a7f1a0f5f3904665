/** Draws a figure's own words on the map: its notes and fields, its counter and its clock. */

import { OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { centre, point, right, type Size } from '../../kit/geometry.ts';
import { box } from '../../kit/sheet/marks.ts';
import { reworded } from '../../kit/sheet/own-words.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, text, widestOf } from '../../kit/sheet/type.ts';
import type { Placed } from '../layout.ts';
import { GAP, LINE } from '../measures.ts';
import type { Remark } from './options.ts';

const MOST_LINES = 4;

export function remarkSize({ words }: Remark, width: number): Size {
  const lines = wrap(reworded(words), { size: SMALL }, width - 2 * GAP, MOST_LINES);
  return { width: widestOf(lines) + 2 * GAP, height: lines.length * LINE + GAP };
}

export function addRemark(sheet: Sheet, { id, words, colour, area }: Placed<Remark>): void {
  const drawing = [
    box(area, { radius: 9, fill: SURFACE, stroke: OUTLINE, strokeWidth: 1.5 }),
    text(centre(area), words, { width: area.width - 2 * GAP, lines: Math.floor(area.height / LINE), colour }),
  ];
  sheet.add(id, drawing, { area, label: words });
}

export function addReading(sheet: Sheet, { id, words, colour, area }: Placed<Remark>): void {
  const style = { width: area.width, align: 'end', colour, isBold: colour !== SOFT } as const;
  sheet.add(id, text(point(right(area), centre(area).y), words, style), { area, label: words });
}
