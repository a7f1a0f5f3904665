/** Draws a figure's own words on the map: its notes and fields, its counter and its clock. */

import { INK, mix, OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { bottom, centre, point, right, type Size } from '../../kit/geometry.ts';
import { box, disc, line } from '../../kit/sheet/marks.ts';
import { reworded } from '../../kit/sheet/own-words.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, text, widestOf } from '../../kit/sheet/type.ts';
import type { Placed, PlacedRow } from '../layout.ts';
import { GAP, LINE } from '../measures.ts';
import type { Remark } from './options.ts';

/** One that is about a row has its colour, and a stem down to it. */
export type PlacedRemark = Placed<Remark> & { readonly row?: PlacedRow };

const MOST_LINES = 4;

export function remarkSize({ words }: Remark, width: number): Size {
  const lines = wrap(reworded(words), { size: SMALL }, width - 2 * GAP, MOST_LINES);
  return { width: widestOf(lines) + 2 * GAP, height: lines.length * LINE + GAP };
}

export function addRemark(sheet: Sheet, { id, words, colour, area, row }: PlacedRemark): void {
  const stroke = row ? mix(row.colour, 45, INK) : OUTLINE;
  if (row) {
    const end = point(right(area) - 20, row.area.y - 2);
    sheet.lines(`stem/${id}`, [
      line([point(end.x, bottom(area)), end], { stroke, strokeWidth: 2.5 }),
      disc(end, 4, { fill: stroke }),
    ]);
  }
  const drawing = [
    box(area, { radius: 9, fill: row ? mix(row.colour, 22, SURFACE) : SURFACE, stroke, strokeWidth: 1.5 }),
    text(centre(area), words, { width: area.width - 2 * GAP, lines: Math.floor(area.height / LINE), colour }),
  ];
  sheet.add(id, drawing, { area, label: words });
}

export function addReading(sheet: Sheet, { id, words, colour, area }: Placed<Remark>): void {
  const style = { width: area.width, align: 'end', colour, isBold: colour !== SOFT } as const;
  sheet.add(id, text(point(right(area), centre(area).y), words, style), { area, label: words });
}
