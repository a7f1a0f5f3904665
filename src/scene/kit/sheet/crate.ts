/** A container is drawn as a shipping container. */
import { BAD, mix, ON_APP, SOFT, SURFACE } from '../colours.ts';
import { inset, type Point, type Rect, rect } from '../geometry.ts';
import type { Mark, Paint } from '../scene.ts';
import { SHADOW } from './colours.ts';
import { GLYPHS } from './glyphs.ts';
import { box, type Drawing, disc, glyph, line, ornament, STROKE, shifted } from './marks.ts';

export type CrateLook = 'waits' | 'runs' | 'done' | 'fails' | 'dead';

const STEEL = '#3b82e6';
const COLD_STEEL = '#9aa4b1';
const PLATE = '#ffffff';
/** In radians. */
const TILT = -0.2;

/** It is 0.7 times as high as it is wide. A dead one has keeled over, and one that has not started is an outline. */
export function crate(at: Point, width: number, look: CrateLook, sign: string): Drawing {
  const unit = width / 100;
  const angle = look === 'dead' ? TILT : 0;
  const cos = Math.cos(angle) * unit;
  const sin = Math.sin(angle) * unit;
  const to = (x: number, y: number): Point => shifted(at, x * cos - y * sin, x * sin + y * cos);
  const face = (paint: Paint, ...corners: [Point, ...Point[]]): Mark =>
    line([...corners, corners[0]], { ...paint, radius: 0 });
  const strokeWidth = Math.min(STROKE, 2.4 * unit);
  const isThere = look !== 'waits' && look !== 'fails';
  const steel = look === 'runs' ? STEEL : COLD_STEEL;
  const ink = look === 'fails' ? BAD : SOFT;
  const paint = (fill: string): Paint =>
    isThere ? { fill, stroke: ON_APP, strokeWidth } : { fill: SURFACE, stroke: ink, isDashed: true };
  const middle = to(-7, 6);
  const rib = { stroke: mix(steel, 68, ON_APP), strokeWidth: 2.2 * unit };
  return [
    isThere &&
      ornament(box(rect(at.x - 52 * unit, at.y + (angle ? 36 : 28) * unit, 102 * unit, 10 * unit), { fill: SHADOW })),
    face(paint(mix(steel, 58, PLATE)), to(-50, -20), to(-36, -32), to(50, -32), to(36, -20)),
    face(paint(mix(steel, 68, ON_APP)), to(36, -20), to(50, -32), to(50, 20), to(36, 32)),
    face(paint(steel), to(-50, -20), to(36, -20), to(36, 32), to(-50, 32)),
    isThere && [
      ornament(Array.from({ length: 9 }, (_, i) => line([to(9 * i - 43, -13), to(9 * i - 43, 25)], rib))),
      ornament(line([to(43, -21), to(43, 21)], { stroke: ON_APP, strokeWidth: unit })),
      disc(middle, 19 * unit, { fill: look === 'dead' ? '#d93a26' : PLATE, stroke: ON_APP, strokeWidth }),
    ],
    look === 'dead'
      ? glyph(middle, GLYPHS.x, 26 * unit, PLATE, 3.4)
      : glyph(middle, sign, 24 * unit, isThere ? ON_APP : ink),
  ];
}

/** Its side, as the ground for what is in it. */
export function crateSide(area: Rect, isThere = true): Drawing {
  if (!isThere) return box(area, { radius: 10, fill: SURFACE, stroke: SOFT, isDashed: true });
  const { x, y, width, height } = inset(area, 12);
  const ribs = Math.round(width / 26);
  return [
    box(area, { radius: 10, fill: mix(STEEL, 7), stroke: STEEL, strokeWidth: 4 }),
    ornament(
      Array.from({ length: ribs }, (_, i) =>
        box(rect(x + ((i + 0.5) * width) / ribs - 4, y, 8, height), { fill: mix(STEEL, 13) }),
      ),
    ),
  ];
}
