/** The plain shapes of a picture, in the coordinates of its sheet. */
import { CANVAS, FAINT, mix } from '../colours.ts';
import type { IconName } from '../drawing/icons.ts';
import { type Point, point, type Rect, rect, svgPath } from '../geometry.ts';
import type { Colour, Mark, Paint, RectMark } from '../scene.ts';

/** Marks from the back to the front, in any nesting. What is false or missing is left out. */
export type Drawing = Mark | false | undefined | null | readonly Drawing[];

export function marksOf(drawing: Drawing): Mark[] {
  const marks: Mark[] = [];
  const add = (one: Drawing): void => {
    if (Array.isArray(one)) for (const part of one) add(part);
    else if (one) marks.push(one as Mark);
  };
  add(drawing);
  return marks;
}

/** Shading and texture. They do not count towards a thing's extent, and figures leave them out. */
export const ornament = (drawing: Drawing): Drawing => marksOf(drawing).map((mark) => ({ ...mark, isOrnament: true }));

export const isEssential = (mark: Mark): boolean => !('isOrnament' in mark);

/** The width of an outline, unless a paint names another. */
export const STROKE = 2;

export type BoxPaint = Paint & Pick<RectMark, 'radius' | 'isSmooth'>;

export const box = ({ x, y, width, height }: Rect, { radius = 14, ...paint }: BoxPaint): Mark => ({
  type: 'rect',
  x,
  y,
  width,
  height,
  radius: Math.min(radius, width / 2, height / 2),
  ...(paint.stroke !== undefined && { strokeWidth: STROKE }),
  ...paint,
});

/** The rectangle of that size around a point. */
export const around = ({ x, y }: Point, width: number, height: number = width): Rect =>
  rect(x - width / 2, y - height / 2, width, height);

export const disc = (at: Point, radius: number, paint: BoxPaint): Mark =>
  box(around(at, 2 * radius), { radius, ...paint });

export const shifted = ({ x, y }: Point, across: number, down = 0): Point => point(x + across, y + down);

/** A line through points, with round corners. With a fill and `radius: 0` it is a polygon. */
export const line = (
  points: readonly Point[],
  { radius = 18, ...paint }: Paint & { readonly radius?: number },
): Mark => ({
  type: 'path',
  d: radius === 0 ? points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join(' ') : svgPath(points, radius),
  ...(paint.stroke !== undefined && { strokeWidth: STROKE }),
  ...paint,
});

/** Path data may have only the absolute commands M, L, Q, C and Z, so that all its numbers are pairs. */
export const path = (d: string, paint: Paint): Mark => ({ type: 'path', d, strokeWidth: STROKE, ...paint });

const CURVE_PIECES = 16;

/** The points of an S-shaped curve, which leaves and arrives level, or upright. */
export function curve(from: Point, to: Point, direction: 'across' | 'down' = 'across'): Point[] {
  return Array.from({ length: CURVE_PIECES + 1 }, (_, i) => {
    const t = i / CURVE_PIECES;
    const along = 1.5 * t * (1 - t) + t ** 3;
    const aside = t * t * (3 - 2 * t);
    const [x, y] = direction === 'across' ? [along, aside] : [aside, along];
    return point(from.x + (to.x - from.x) * x, from.y + (to.y - from.y) * y);
  });
}

export function arrow(points: readonly Point[], colour: Colour, width = 3.5, head = 14): Drawing {
  const [from, tip] = points.slice(-2) as [Point, Point];
  const angle = Math.atan2(tip.y - from.y, tip.x - from.x);
  const barb = (turn: number): Point => shifted(tip, -head * Math.cos(angle + turn), -head * Math.sin(angle + turn));
  const paint = { stroke: colour, strokeWidth: width };
  return [line(points, paint), line([barb(0.62), tip, barb(-0.62)], { ...paint, radius: 0 })];
}

/** One of glyphs.ts, around a point. */
export const glyph = (at: Point, d: string, size: number, colour: Colour, weight = 2): Mark => ({
  type: 'glyph',
  x: at.x - size / 2,
  y: at.y - size / 2,
  d,
  size,
  colour,
  weight,
});

/** The icon that a component has in every view, around a point. */
export const icon = (at: Point, name: IconName, size: number, colour: Colour): Mark => ({
  type: 'icon',
  x: at.x - size / 2,
  y: at.y - size / 2,
  name,
  size,
  colour,
});

/** What the sentence does not mention steps back, and stays readable. */
export const faded = (drawing: Drawing, isFaded = true): Drawing => (isFaded ? marksOf(drawing).map(fade) : drawing);

function fade(mark: Mark): Mark {
  const paler = (colour: Colour | undefined): Colour | undefined => colour && mix(colour, 40, CANVAS);
  if (mark.type === 'text') return { ...mark, colour: FAINT };
  if (mark.type === 'rect' || mark.type === 'path')
    return { ...mark, fill: paler(mark.fill), stroke: paler(mark.stroke) };
  return { ...mark, colour: mix(mark.colour, 55, CANVAS) };
}

const PAIR = /(-?[\d.]+(?:e[+-]?\d+)?)[ ,]+(-?[\d.]+(?:e[+-]?\d+)?)/g;

export const pointsOfPath = (d: string): Point[] =>
  [...d.matchAll(PAIR)].map(([, x, y]) => point(Number(x), Number(y)));

/** The smallest rectangle around a drawing. */
export function boundsOf(drawing: Drawing): Rect {
  const areas = marksOf(drawing).filter(isEssential).flatMap(areasOf);
  if (areas.length === 0) return rect(0, 0, 0, 0);
  const left = Math.min(...areas.map(({ x }) => x));
  const top = Math.min(...areas.map(({ y }) => y));
  const right = Math.max(...areas.map(({ x, width }) => x + width));
  return rect(left, top, right - left, Math.max(...areas.map(({ y, height }) => y + height)) - top);
}

function areasOf(mark: Mark): Rect[] {
  switch (mark.type) {
    case 'text':
      return [rect(mark.x, mark.y - mark.size * 0.6, mark.width, mark.size * 1.2)];
    case 'rect':
      return [mark];
    case 'path':
      return pointsOfPath(mark.d).map((at) => around(at, mark.strokeWidth ?? 1));
    default:
      return [rect(mark.x, mark.y, mark.size, mark.size)];
  }
}

const rounded = (value: number): number => Math.round(value * 100) / 100;

/** A mark as seen from another origin, at another scale. */
export function placed(mark: Mark, origin: Point, scale: number): Mark {
  const length = (value: number): number => rounded(value * scale);
  const at = ({ x, y }: Point): Point => point(length(x - origin.x), length(y - origin.y));
  const stroke = (paint: Paint): Paint => (paint.strokeWidth ? { strokeWidth: length(paint.strokeWidth) } : {});
  switch (mark.type) {
    case 'text':
      return { ...mark, ...at(mark), width: length(mark.width), size: length(mark.size) };
    case 'rect': {
      const width = length(mark.width);
      const height = length(mark.height);
      const radius = length(mark.radius ?? 0);
      return { ...mark, ...at(mark), width, height, radius, ...stroke(mark) };
    }
    case 'path': {
      const d = mark.d.replace(PAIR, (_, x, y) => Object.values(at(point(Number(x), Number(y)))).join(' '));
      return { ...mark, d, ...stroke(mark) };
    }
    default:
      return { ...mark, ...at(mark), size: length(mark.size) };
  }
}
