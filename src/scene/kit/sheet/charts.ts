/** An amount is a length, and time runs from left to right. */
import { INK, mix, OUTLINE } from '../colours.ts';
import { bottom, centre, clamp, type Point, point, type Rect, rect, right } from '../geometry.ts';
import type { Colour } from '../scene.ts';
import { TRAY } from './colours.ts';
import { type BoxPaint, box, type Drawing, line } from './marks.ts';
import { type TextStyle, text } from './type.ts';

/** Maps values between `least` and `most` to places between `from` and `to`. Others end up at the nearer end. */
export const scaleOf =
  (least: number, most: number, from: number, to: number) =>
  (value: number): number =>
    from + (to - from) * clamp((value - least) / (most - least || 1), 0, 1);

/** A share from 0 to 1 on its track. It grows to the right, or upward. */
export function bar(area: Rect, share: number, colour: Colour, direction: 'across' | 'up' = 'across'): Drawing {
  const part = clamp(share, 0, 1);
  const filled =
    direction === 'across'
      ? rect(area.x, area.y, area.width * part, area.height)
      : rect(area.x, bottom(area) - area.height * part, area.width, area.height * part);
  return [box(area, { radius: 10, fill: TRAY }), box(filled, { radius: 10, fill: colour, isSmooth: true })];
}

/** A stretch of time in a lane, between two places. Its words are left out where they do not fit. */
export function span(
  from: number,
  to: number,
  y: number,
  height: number,
  paint: BoxPaint,
  words = '',
  style: TextStyle = {},
): Drawing {
  const area = rect(from, y - height / 2, Math.max(4, to - from), height);
  const marks = text(centre(area), words, { width: area.width - 10, colour: INK, isBold: true, ...style });
  return [box(area, { radius: 10, ...paint }), marks.every(({ whole }) => whole === undefined) && marks];
}

/** A line through points of an area, with the ground below it tinted. */
export function chart(area: Rect, points: readonly Point[], colour: Colour, strokeWidth = 4): Drawing {
  const first = points[0];
  const last = points.at(-1);
  const ground = line([point(area.x, bottom(area)), point(right(area), bottom(area))], { stroke: OUTLINE });
  if (first === undefined || last === undefined || first === last) return ground;
  const outline = [point(first.x, bottom(area)), ...points, point(last.x, bottom(area))];
  return [
    line(outline, { fill: mix(colour, 20, 'transparent'), radius: 0 }),
    ground,
    line(points, { stroke: colour, strokeWidth, radius: 0 }),
  ];
}
