/** The table's cells, and the key to them. Green is kept for what a rule allows to some callers only. */
import { BAD, GOOD, INK, INVERSE, SOFT, WARN } from '../../../kit/colours.ts';
import { centre, inset, point, type Rect } from '../../../kit/geometry.ts';
import { GOOD_SURFACE, TRAY, WARN_SURFACE } from '../../../kit/sheet/colours.ts';
import { choosing } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text, widestOf } from '../../../kit/sheet/type.ts';
import type { Pair } from './parties.ts';
import { TEXT } from './text.ts';

const LOOKS = {
  open: [WARN_SURFACE, WARN, GLYPHS.check],
  ajar: [WARN_SURFACE, WARN, GLYPHS.minus],
  allowed: [GOOD_SURFACE, GOOD, GLYPHS.shield],
  partly: [GOOD_SURFACE, GOOD, GLYPHS.minus],
  dns: [TRAY, BAD, GLYPHS.search],
  closed: [TRAY, SOFT, GLYPHS.x],
  called: [SOFT, INVERSE, GLYPHS.arrowRight],
  broken: [BAD, INVERSE, GLYPHS.x],
} as const;

export type Look = keyof typeof LOOKS;

/** A denial is red only where the connection is known to be needed. */
export function lookOf({ verdict }: Pair, isNeeded: boolean, isOpenToAll: boolean): Look {
  if (verdict === 'in' || verdict === 'out') return isNeeded ? 'broken' : 'closed';
  if (isOpenToAll && verdict !== 'dns') return verdict === 'partly' ? 'ajar' : 'open';
  return verdict;
}

export const addBlankCell = (sheet: Sheet, id: string, area: Rect): void =>
  sheet.add(id, box(inset(area, 1.5), { radius: 9, fill: TRAY }), { area });

/** A call that the app is known to make has an arrow, on the full colour of its cell. */
export function addCell(sheet: Sheet, id: string, area: Rect, pair: Pair, look: Look, hasArrow: boolean): void {
  const [fill, ink, sign] = hasArrow ? [LOOKS[look][1], INVERSE, GLYPHS.arrowRight] : LOOKS[look];
  const [port, ...others] = pair.verdict === 'partly' ? pair.passage.open : [];
  const ports = `:${port}${others.length > 0 ? '+' : ''}`;
  const drawing = [
    box(inset(area, 1.5), { radius: 9, fill, ...(sheet.choice('cell') === id && { stroke: INK, strokeWidth: 4 }) }),
    port !== undefined && widestOf([ports]) + 16 <= area.width
      ? text(centre(area), ports, { width: area.width, colour: ink, isBold: true })
      : glyph(centre(area), sign, Math.min(30, area.height - 12, area.width - 12), ink, 2.5),
  ];
  sheet.add(id, drawing, { area, label: pair.why, tooltip: pair.why, action: choosing('cell', id) });
}

export function addKey(sheet: Sheet, used: readonly Look[], top: number): void {
  let at = point(22, top + 17);
  const entries = (Object.keys(LOOKS) as Look[])
    .filter((look) => used.includes(look))
    .map((look) => {
      const [fill, ink, sign] = LOOKS[look];
      const width = widestOf([TEXT.key[look]]);
      const here = at.x + 24 + width > sheet.width ? point(22, at.y + 27) : at;
      at = shifted(here, width + 46);
      return [
        box(around(here, 25), { radius: 6, fill }),
        glyph(here, sign, 17, ink, 2.5),
        text(shifted(here, 20), TEXT.key[look], { width, align: 'start', colour: SOFT }),
      ];
    });
  sheet.add('key', entries);
}
