/** A container without probes that keeps ending: each wait before a restart is a bar. */
import { INK, SOFT, WARN } from '../../colours.ts';
import { point, rect } from '../../geometry.ts';
import { WARN_SURFACE } from '../kit/colours.ts';
import { box } from '../kit/marks.ts';
import { cross } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, TITLE, text } from '../kit/type.ts';
import type { Stretch } from './past.ts';
import { TEXT } from './text.ts';

const MOST_ROWS = 5;

export function addWaits(sheet: Sheet, all: readonly Stretch[]): void {
  const waits = all.slice(-MOST_ROWS);
  const longest = Math.max(...waits.map(({ seconds = 1 }) => seconds));
  const [left, room, top, step] = sheet.by([220, 500, 140, 86], [56, 410, 180, 104]);
  const [x, width] = [sheet.width / 2, sheet.width - 16];
  sheet.add('title', [
    text(point(x, sheet.by(30, 36)), TEXT.backOff, { width, lines: sheet.by(1, 2), size: TITLE, isBold: true }),
    text(point(x, sheet.by(64, 88)), 'CrashLoopBackOff', { width, size: BODY, colour: SOFT }),
  ]);
  for (const [i, { from, to, seconds = 1 }] of waits.entries()) {
    const y = top + i * step;
    const length = Math.max(12, (room * seconds) / longest);
    const passed = length * Math.min(1, (to - from) / 1000 / seconds);
    const style = { size: BODY, align: 'start', isBold: true } as const;
    sheet.add(`wait/${i}`, [
      cross(point(28, y), 19),
      !sheet.isNarrow && text(point(58, y), TEXT.ended, { ...style, width: 156, colour: INK }),
      box(rect(left, y - 24, length, 48), { radius: 8, fill: WARN_SURFACE, stroke: WARN }),
      box(rect(left, y - 24, passed, 48), { radius: 8, fill: WARN, isSmooth: true }),
      text(
        sheet.by(point(left + length + 14, y), point(left, y - 42)),
        (to < sheet.state.now ? TEXT.waited : TEXT.waits)(seconds),
        {
          ...style,
          width: sheet.by(222, 400),
        },
      ),
    ]);
  }
}
