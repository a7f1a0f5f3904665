/** What must hold for every scene of every view: see "Views" in ARCHITECTURE.md. */
import { SMALL } from '../../scene/kit/drawing/row.ts';
import { bottom, inset, type Point, type Rect, rect, right } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';

interface Text extends Rect {
  readonly text: string;
  readonly size: number;
  readonly box: Box;
}

/** One sentence for each thing that is wrong with a scene's layout. */
export function flawsOf(scene: Scene): string[] {
  const texts = scene.boxes.flatMap(textsIn);
  return [...boxFlaws(scene), ...textFlaws(texts, scene.boxes), ...wireFlaws(scene, texts)];
}

export const wireFlawsOf = (scene: Scene): string[] => [...wireFlaws(scene, scene.boxes.flatMap(textsIn))];

/** All the text of a scene or of some of its boxes, for tests that ask what can be read. */
export const textOf = (boxes: readonly Box[]): string =>
  boxes
    .flatMap(textsIn)
    .map(({ text }) => text)
    .join(' ');

function textsIn(box: Box): Text[] {
  return box.marks.flatMap((mark) => {
    if (mark.type !== 'text') return [];
    const { x, y, width, size, text } = mark;
    return { ...rect(box.x + x, box.y + y - size / 2, width, size), text, size, box };
  });
}

export function* boxFlaws({ boxes, width, height }: Scene): Generator<string> {
  const seen = new Set<string>();
  for (const box of boxes) {
    if (seen.has(box.id)) yield `Two boxes have the id ${box.id}.`;
    seen.add(box.id);
    if (!(box.width > 0 && box.height > 0)) yield `${box.id} has no size.`;
    if (!contains(rect(0, 0, width, height), box)) yield `${box.id} is outside the scene.`;
    if (lacksValue(box)) yield `${box.id} has a value that is missing.`;
    if ((box.selects || box.action) && !box.label) yield `${box.id} can be clicked, but has no spoken name.`;
  }
}

/** Whether a number in it is not finite, or a text was made from such a number or from `undefined`. */
function lacksValue(value: unknown): boolean {
  if (typeof value === 'number') return !Number.isFinite(value);
  if (typeof value === 'string') return /NaN|undefined|Infinity/.test(value);
  if (typeof value !== 'object' || value === null) return false;
  if (Array.isArray(value)) return value.some(lacksValue);
  return Object.keys(value).some(lacksValue) || Object.values(value).some(lacksValue);
}

const LAYERS = ['frame', 'card', 'item', 'control'];

function* textFlaws(texts: readonly Text[], boxes: readonly Box[]): Generator<string> {
  for (const [i, one] of texts.entries()) {
    if (one.size < SMALL) yield `"${one.text}" is too small.`;
    if (!contains(one.box, one)) yield `"${one.text}" sticks out of ${one.box.id}.`;
    for (const other of texts.slice(i + 1))
      if (overlap(one, other)) yield `"${one.text}" in ${one.box.id} overlaps "${other.text}" in ${other.box.id}.`;
    for (const box of boxes) {
      const isAbove = box !== one.box && LAYERS.indexOf(box.layer) >= LAYERS.indexOf(one.box.layer);
      if (isAbove && box.marks.length > 0 && overlap(one, box) && !contains(box, one.box))
        yield `${box.id} covers "${one.text}" in ${one.box.id}.`;
    }
  }
}

function* wireFlaws({ boxes, wires }: Scene, texts: readonly Text[]): Generator<string> {
  const byId = new Map(boxes.map((box) => [box.id, box]));
  if (new Set(wires.map(({ id }) => id)).size < wires.length) yield 'Two wires have the same id.';
  for (const { id, from, to, points } of wires) {
    if (!touches(byId.get(from), points[0])) yield `The wire ${id} does not begin at ${from}.`;
    if (!touches(byId.get(to), points.at(-1))) yield `The wire ${id} does not end at ${to}.`;
    for (const [i, end] of points.slice(1).entries()) {
      const start = points[i] as Point;
      const width = Math.abs(end.x - start.x);
      const height = Math.abs(end.y - start.y);
      if (!(Math.min(width, height) < 0.01)) yield `The wire ${id} has a slanted piece.`;
      const piece = inset(rect(Math.min(start.x, end.x), Math.min(start.y, end.y), width, height), -1);
      for (const text of texts) if (overlap(piece, text)) yield `The wire ${id} runs through "${text.text}".`;
    }
  }
}

const touches = (box: Box | undefined, at: Point | undefined): boolean =>
  box !== undefined && at !== undefined && contains(inset(box, -4), { ...at, width: 0, height: 0 });

const contains = (outer: Rect, inner: Rect): boolean =>
  inner.x >= outer.x - 1 &&
  inner.y >= outer.y - 1 &&
  right(inner) <= right(outer) + 1 &&
  bottom(inner) <= bottom(outer) + 1;

const overlap = (one: Rect, other: Rect): boolean =>
  Math.min(right(one), right(other)) - Math.max(one.x, other.x) > 0.9 &&
  Math.min(bottom(one), bottom(other)) - Math.max(one.y, other.y) > 0.9;

/** The page's `--space-2`, less what rounding may take. */
const LEAST_MARGIN = 7.5;

/** Text keeps its distance from the sides of the card, chip or plate that it is on. A badge fits its digits closely. */
export function* crampedTexts({ boxes }: Scene): Generator<string> {
  for (const box of boxes) {
    const grounds = box.marks.flatMap((mark) =>
      mark.type === 'rect' && (mark.stroke ?? mark.fill) && mark.width > 2 * mark.height ? mark : [],
    );
    for (const one of textsIn({ ...box, x: 0, y: 0 })) {
      const ground = grounds.findLast((area) => contains(area, one));
      if (ground && Math.min(one.x - ground.x, right(ground) - right(one)) < LEAST_MARGIN)
        yield `"${one.text}" touches the side of ${box.id}.`;
    }
  }
}
