/** The attempts of a Job's pods as bars in time, with the pauses between them. */

import type { JobAttempt } from '../../../../model/pictures/workloads.ts';
import {
  BAD,
  BAD_SURFACE,
  BRAND,
  CANVAS,
  inkOf,
  mix,
  ON_APP,
  OUTLINE,
  SOFT,
  SURFACE,
  TRACK,
} from '../../../kit/colours.ts';
import { bottom, point, type Rect } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { span } from '../../../kit/sheet/charts.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { type BoxPaint, type Drawing, glyph, line, ornament } from '../../../kit/sheet/marks.ts';
import { cross, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

export interface Timeline {
  readonly area: Rect;
  readonly now: number;
  readonly colour: Colour;
  xOf(at: number): number;
}

export function attemptBar(
  { xOf, now, colour }: Timeline,
  { from, to = now, state }: JobAttempt,
  y: number,
  height: number,
  words: string,
): Drawing {
  const paints: Record<JobAttempt['state'], BoxPaint> = {
    waiting: { fill: SURFACE, stroke: SOFT, isDashed: true },
    running: { fill: colour, stroke: inkOf(colour) },
    succeeded: { fill: colour, stroke: inkOf(colour) },
    failed: { fill: BAD_SURFACE, stroke: BAD },
    stopped: { fill: TRACK, stroke: OUTLINE },
  };
  const left = xOf(from);
  const right = Math.max(xOf(to), xOf(from) + 8);
  const ink = state === 'failed' ? BAD : state === 'running' || state === 'succeeded' ? ON_APP : SOFT;
  const end = point(right, y);
  const caption = text(point((left + right) / 2 - 5, y), words, {
    width: right - left - 26,
    lines: height >= 50 ? 2 : 1,
    colour: ink,
    isBold: true,
  });
  return [
    span(left, right, y, height, paints[state]),
    caption.length > 0 && caption.every(({ whole }) => whole === undefined)
      ? caption
      : right - left > 44 &&
        ornament(glyph(point((left + right) / 2 - 5, y), GLYPHS.fileText, Math.min(26, height - 6), ink)),
    state === 'failed' && cross(end, 14),
    state === 'succeeded' && tick(end, 14),
  ];
}

/** The wait after a failure, until the next attempt or until now. */
export function pause({ xOf }: Timeline, from: number, to: number, y: number): Drawing {
  return (
    xOf(to) - xOf(from) > 18 &&
    line([point(xOf(from) + 14, y), point(xOf(to), y)], { stroke: SOFT, strokeWidth: 3, isDashed: true })
  );
}

export const pauseWords = (ms: number): string => TEXT.pause(Math.round(ms / 1000));

export function addNow(sheet: Sheet, { xOf, now, area }: Timeline): void {
  const x = xOf(now);
  sheet.lines('now-line', line([point(x, area.y), point(x, bottom(area))], { stroke: mix(BRAND, 60), strokeWidth: 3 }));
  sheet.add(
    'now',
    text(point(Math.min(x, sheet.width - 32), bottom(area) + 15), TEXT.now, { width: 62, colour: BRAND, isBold: true }),
  );
}

/** Words that stand on their own ground, so that the lines of the timeline do not cross them. */
export function remark(
  sheet: Sheet,
  { area }: Timeline,
  x: number,
  y: number,
  words: string,
  colour: Colour = SOFT,
): Drawing {
  const style = { width: area.width, colour, isBold: true, align: 'start' } as const;
  const width = text(point(0, y), words, style)[0]?.width ?? 0;
  const left = Math.max(area.x, Math.min(x, sheet.width - width - 10));
  return [span(left - 4, left + width + 4, y, 23, { fill: CANVAS, radius: 4 }), text(point(left, y), words, style)];
}
