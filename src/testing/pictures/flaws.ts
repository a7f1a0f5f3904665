/** What must hold for every picture of an idea: see "Pictures" in ARCHITECTURE.md. */
import { bottom, distanceTo, inset, type Point, point, type Rect, rect, right } from '../../scene/kit/geometry.ts';
import type { Box, Mark, Scene, TextMark } from '../../scene/kit/scene.ts';
import { placed, pointsOfPath } from '../../scene/kit/sheet/marks.ts';
import { boxFlaws } from '../scenes/flaws.ts';

const LAYERS = ['frame', 'card', 'item', 'control'];
const LEAST_TYPE = 14;
/** In pixels, as WCAG 2.2 asks. */
const LEAST_TARGET = 24;

interface Placed {
  readonly mark: Mark;
  readonly box: Box;
  readonly line?: Line;
}

/** The straight pieces of a stroked path, and the rectangle around them. */
interface Line extends Rect {
  readonly points: readonly Point[];
}

function lineOf(mark: Mark): Line | undefined {
  // A curve's control points do not lie on it.
  if (mark.type !== 'path' || mark.stroke === undefined || mark.d.includes('C')) return undefined;
  const points = pointsOfPath(mark.d);
  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  const x = Math.min(...xs);
  const y = Math.min(...ys);
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y, points };
}

/** One sentence for each thing that is wrong with a picture. */
export function pictureFlaws(scene: Scene, leastType = LEAST_TYPE): string[] {
  // From the back to the front, in the scene's coordinates.
  const marks = scene.boxes
    .filter(({ id }) => id !== 'beads')
    .toSorted((one, other) => LAYERS.indexOf(one.layer) - LAYERS.indexOf(other.layer))
    .flatMap((box) => box.marks.map((mark) => ({ box, mark: placed(mark, point(-box.x, -box.y), 1) })))
    .map(({ box, mark }): Placed => ({ box, mark, line: lineOf(mark) }));
  return [
    ...boxFlaws(scene),
    ...(scene.situation?.lead ? [] : ['The picture has no sentence.']),
    ...(/undefined|NaN/.test(JSON.stringify(scene.situation ?? ''))
      ? ['The sentence has a value that is missing.']
      : []),
    ...scene.boxes.flatMap(({ id, label, action, width, height }) => {
      if (id === 'failure') return `${label}`;
      return action !== undefined && Math.min(width, height) < LEAST_TARGET ? `${id} is too small to press.` : [];
    }),
    ...marks.flatMap(({ mark }, i) => (mark.type === 'text' ? [...textFlaws(mark, marks, i, leastType)] : [])),
  ];
}

export const wordCount = ({ boxes }: Scene): number =>
  boxes
    .flatMap(({ marks }) => marks.flatMap((mark) => (mark.type === 'text' ? mark.text.split(/\s+/) : [])))
    .filter((word) => /[\p{L}\d]/u.test(word)).length;

function areaOf({ x, y, width, size, slant }: TextMark): Rect {
  const end = turned(point(width, 0), -(slant ?? 0));
  return rect(x + 1, y + end.y - size * 0.42, end.x - 2, size * 0.84 - end.y);
}

function turned({ x, y }: Point, degrees: number): Point {
  const cos = Math.cos((degrees * Math.PI) / 180);
  const sin = Math.sin((degrees * Math.PI) / 180);
  return point(x * cos - y * sin, x * sin + y * cos);
}

/** Texts with the same slant are compared as if the sheet were turned to read them. */
function runsBeside(text: TextMark, other: Mark): boolean {
  const level = (one: TextMark): Rect => areaOf({ ...one, ...turned(one, one.slant ?? 0), slant: 0 });
  return other.type === 'text' && other.slant === text.slant && !overlap(level(text), level(other));
}

function* textFlaws(text: TextMark, marks: readonly Placed[], place: number, leastType: number): Generator<string> {
  const area = areaOf(text);
  const hides = ({ mark }: Placed): boolean =>
    isOpaque(mark) && mark.type === 'rect' && contains(inset(mark, -1), area);
  if (marks.slice(place + 1).some(hides)) return;
  if (text.size < leastType) yield `"${text.text}" is too small.`;
  if (text.whole !== undefined) yield `"${text.whole}" does not fit.`;
  // What lies below the text's own ground cannot disturb it.
  const ground = marks.slice(0, place).findLastIndex(hides);
  for (const [i, { mark, box, line }] of marks.entries())
    if (i > ground && i !== place && disturbs(mark, line, area, i > place) && !runsBeside(text, mark))
      yield mark.type === 'text'
        ? `"${text.text}" overlaps "${mark.text}".`
        : `A ${mark.type} of ${box.id} crosses "${text.text}".`;
}

const isOpaque = (mark: Mark): boolean =>
  'fill' in mark && mark.fill !== undefined && !mark.fill.includes('transparent');

function disturbs(mark: Mark, line: Line | undefined, area: Rect, isAbove: boolean): boolean {
  switch (mark.type) {
    case 'text':
      return isAbove && overlap(areaOf(mark), area);
    case 'rect':
      return (
        overlap(mark, area) &&
        !contains(inset(mark, -1), area) &&
        (mark.stroke !== undefined || (isAbove && isOpaque(mark)))
      );
    case 'path': {
      const reach = (mark.strokeWidth ?? 0) / 2 + area.height / 2 - 1;
      // Most lines are nowhere near the text.
      if (line === undefined || !overlap(inset(line, -Math.abs(reach) - 2), inset(area, -area.height))) return false;
      const along = (share: number): Point =>
        point(area.x + area.height / 2 + Math.max(0, area.width - area.height) * share, area.y + area.height / 2);
      const samples = Array.from({ length: 25 }, (_, i) => along(i / 24));
      return samples.some((at) => distanceTo(line.points, at) < reach);
    }
    default:
      return overlap(inset(rect(mark.x, mark.y, mark.size, mark.size), mark.size * 0.1), area);
  }
}

const contains = (outer: Rect, inner: Rect): boolean =>
  inner.x >= outer.x && inner.y >= outer.y && right(inner) <= right(outer) && bottom(inner) <= bottom(outer);

const overlap = (one: Rect, other: Rect): boolean =>
  Math.min(right(one), right(other)) - Math.max(one.x, other.x) > 1 &&
  Math.min(bottom(one), bottom(other)) - Math.max(one.y, other.y) > 1;
