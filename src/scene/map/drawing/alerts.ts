/** What is broken and has no red place of its own stands above the nodes. A click heals a fault. */

import { BAD, BAD_SURFACE } from '../../kit/colours.ts';
import { centre, point } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, glyph } from '../../kit/sheet/marks.ts';
import { text } from '../../kit/sheet/type.ts';
import { ALERT_INDENT, GAP, LINE } from '../measures.ts';
import { SHARED } from '../text.ts';
import type { MapDrawing } from './shared.ts';

export function addAlerts({ sheet, layout }: MapDrawing): void {
  for (const { id, words, fault, area } of layout.alerts) {
    const { y } = centre(area);
    const label = fault !== undefined && sheet.offers(id) ? SHARED.heal(words) : words;
    const drawing = [
      box(area, { radius: 10, fill: BAD_SURFACE, stroke: BAD, strokeWidth: 1.5 }),
      glyph(point(area.x + 18, y), GLYPHS.zap, 20, BAD),
      text(point(area.x + ALERT_INDENT, y), words, {
        width: area.width - ALERT_INDENT - GAP,
        lines: Math.floor(area.height / LINE),
        align: 'start',
        isBold: true,
        colour: BAD,
      }),
    ];
    sheet.add(id, drawing, {
      area,
      label,
      tooltip: label,
      isPinned: !layout.street,
      action: { do: 'heal', id: fault },
    });
  }
}
