/** What is broken and has no red place of its own stands in the corner above the nodes. */

import { BAD, BAD_SURFACE, INVERSE } from '../../kit/colours.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, disc, glyph } from '../../kit/sheet/marks.ts';
import { SMALL, text } from '../../kit/sheet/type.ts';
import { listsFindings } from '../../kit/staging.ts';
import { type Alert, alertsOf } from '../contents/alerts.ts';
import { GAP, LINE, RECORD, TARGET, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addButton, type MapDrawing } from './shared.ts';

const INDENT = 34;
const LEAST_WIDTH = 230;
const LEAST_WORDS = 260;

/** Returns what is left of the corner. Those for which it has no room are counted on a badge. */
export function addAlerts(map: MapDrawing): Rect {
  const { sheet, contents, layout, drawn } = map;
  const { corner, registry } = layout.top;
  const alerts =
    contents.parts.has('causes') && !contents.parts.has('starting') ? alertsOf(sheet, (id) => drawn.red.has(id)) : [];
  let { y } = corner;
  let shown = 0;
  let last: Rect | undefined;
  const badge = rect(
    corner.width >= RECORD ? right(corner) - RECORD : sheet.width - RECORD - 6,
    corner.width < RECORD && registry ? bottom(registry) + 4 : corner.y,
    RECORD,
    RECORD,
  );
  const width = corner.width - (alerts.length > 1 ? RECORD + 4 : 0);
  for (const alert of width < LEAST_WIDTH ? [] : alerts) {
    const beside = last && rect(right(last) + GAP, last.y, corner.x + width - right(last) - GAP, LINE);
    const lines = Math.min(2, Math.floor((bottom(corner) - y - (RECORD - LINE)) / LINE));
    if (lines >= 1) last = addAlert(map, alert, rect(corner.x, y, width, lines * LINE));
    else if (beside && beside.width >= INDENT + widthOf(alert.words) + widthOf(TEXT.repair) + 5 * GAP)
      last = addAlert(map, alert, beside);
    else break;
    y = Math.max(y, bottom(last) + 4);
    shown++;
  }
  const rest = alerts.slice(shown);
  if (rest.length === 0) return { ...corner, y, height: bottom(corner) - y };
  const words = rest.map((alert) => alert.words).join('\n');
  const [only, other] = rest;
  const heals = rest.some(({ fault }) => fault !== undefined) && sheet.offers('fault/more');
  const sign = other
    ? text(centre(badge), String(rest.length), { width: RECORD, isBold: true, colour: INVERSE })
    : glyph(centre(badge), GLYPHS.zap, 20, INVERSE);
  sheet.add('fault/more', [disc(centre(badge), RECORD / 2, { fill: BAD }), sign], {
    layer: 'control',
    aliases: rest.map(({ id }) => id),
    label: other ? TEXT.moreFaults(rest.length) : only?.words,
    tooltip: words,
    // Without an id, it opens the list of findings.
    action: heals ? { do: 'heal' } : undefined,
  });
  return { ...corner, y, width: Math.max(0, corner.width - RECORD - 4), height: bottom(corner) - y };
}

/** Only its button repairs the fault, so that a stray click does not. */
function addAlert({ sheet }: MapDrawing, { id, words, short = words, fault }: Alert, room: Rect): Rect {
  const wanted = widthOf(TEXT.repair) + 20;
  const rest = (room.width - INDENT - GAP - wanted - 4) * Math.floor(room.height / LINE);
  // The button gives way before the words are cut beyond recognition.
  const hasRoom = rest >= Math.min(widthOf(words), LEAST_WORDS);
  const hasButton = fault !== undefined && hasRoom && !listsFindings(sheet.focus) && sheet.offers(`repair/${fault}`);
  const button = hasButton ? wanted : 0;
  const most = room.width - INDENT - GAP - button - 4;
  const wrapped = (one: string): readonly string[] => wrap(one, { size: SMALL }, most, room.height / LINE);
  const lines = wrapped(wrapped(words).some((one) => one.includes('…')) ? short : words);
  const width = Math.max(...lines.map((one) => widthOf(one)));
  const area = rect(room.x, room.y, INDENT + width + GAP + button + 4, lines.length * LINE + RECORD - LINE);
  const { y } = centre(area);
  const drawing = [
    box(area, { radius: 10, fill: BAD_SURFACE, stroke: BAD, strokeWidth: 1.5 }),
    glyph(point(area.x + 18, y), GLYPHS.zap, 20, BAD),
    lines.map((one, i) =>
      text(point(area.x + INDENT, y + (i - (lines.length - 1) / 2) * LINE), one, {
        width: width + 1,
        align: 'start',
        colour: BAD,
        isName: true,
      }),
    ),
  ];
  sheet.add(id, drawing, {
    area,
    handle: rect(0, 0, area.width - button - 4, area.height),
    label: words,
    tooltip: words,
    action: fault !== undefined && listsFindings(sheet.focus) ? { do: 'heal' } : undefined,
  });
  if (hasButton)
    addButton(sheet, `repair/${fault}`, rect(right(area) - button - 2, y - TARGET / 2, button, TARGET), TEXT.repair, {
      label: SHARED.heal(words),
      action: { do: 'heal', id: fault },
      glides: false,
    });
  return area;
}
