/** A container without probes that keeps ending: each wait before a restart is a bar. */
import { SOFT, WARN } from '../../../kit/colours.ts';
import { point, rect } from '../../../kit/geometry.ts';
import { WARN_SURFACE } from '../../../kit/sheet/colours.ts';
import { box } from '../../../kit/sheet/marks.ts';
import { cross } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, TITLE, text } from '../../../kit/sheet/type.ts';
import { type Past, waitsOf } from './past.ts';
import { addNamedPod } from './pods.ts';
import { TEXT } from './text.ts';

const MOST_ROWS = 5;

export function addWaits(sheet: Sheet, past: Past): void {
  const waits = waitsOf(past).slice(-MOST_ROWS);
  const longest = Math.max(...waits.map(({ seconds }) => seconds));
  const [left, room, top, step] = sheet.by([290, 430, 140, 86], [56, 410, 210, 96]);
  const [x, width] = sheet.by([480, 944], [330, 290]);
  sheet.add('title', [
    text(point(x, sheet.by(30, 46)), TEXT.backOff, {
      width,
      lines: sheet.by(1, 3),
      size: sheet.by(TITLE, BODY),
      isBold: true,
    }),
    text(point(x, sheet.by(64, 106)), 'CrashLoopBackOff', { width, size: BODY, colour: SOFT }),
  ]);
  addNamedPod(sheet, past, sheet.by(point(100, 180), point(76, 54)), sheet.by(124, 84), sheet.by(190, 148));
  for (const [i, { from, to, seconds }] of waits.entries()) {
    const y = top + i * step;
    const length = Math.max(12, (room * seconds) / longest);
    const passed = length * Math.min(1, ((to ?? sheet.state.now) - from) / 1000 / seconds);
    const at = sheet.by(point(left + length + 14, y), point(left, y - 42));
    const style = { width: sheet.by(222, 400), size: BODY, align: 'start', isBold: true } as const;
    sheet.add(`wait/${i}`, [
      cross(point(left - 28, y), 19),
      box(rect(left, y - 24, length, 48), { radius: 8, fill: WARN_SURFACE, stroke: WARN }),
      box(rect(left, y - 24, passed, 48), { radius: 8, fill: WARN, isSmooth: true }),
      text(at, (to === undefined ? TEXT.waits : TEXT.waited)(seconds), style),
    ]);
  }
}
