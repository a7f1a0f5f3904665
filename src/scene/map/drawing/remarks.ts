/** The words of a figure's author: notes and fields, a counter and a clock. */

import { INK, mix, OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { bottom, centre, point, right } from '../../kit/geometry.ts';
import { box, disc, line } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { text } from '../../kit/sheet/type.ts';
import type { Remark } from '../contents/index.ts';
import type { PlacedRow } from '../layout/rows.ts';
import { GAP, LINE, type Placed } from '../measures.ts';
import { type MapDrawing, rightOf } from './shared.ts';

export function addRemarks({ sheet, layout }: MapDrawing): void {
  for (const row of layout.rows) for (const remark of row.remarks) addRemark(sheet, remark, row);
  for (const remark of layout.footnotes) addRemark(sheet, remark);
  for (const { id, words, colour, area } of layout.top.readings) {
    const style = { width: area.width, align: 'end', colour, isBold: colour !== SOFT } as const;
    sheet.add(id, text(rightOf(area), words, style), { area, label: words });
  }
}

/** One that is about a row has its colour, and a stem down to it. */
function addRemark(sheet: Sheet, { id, words, colour, area }: Placed<Remark>, row?: PlacedRow): void {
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
