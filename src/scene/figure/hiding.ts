/** Leaves out the parts that an author hides, and with them what would be left empty or lead nowhere. */
import { bottom, centre, inset, type Point, point, type Rect, right } from '../kit/geometry.ts';
import type { Box, Mark, TextMark } from '../kit/scene.ts';
import { boundsOf } from '../kit/sheet/marks.ts';
import { cardBelow, linesSaying, wholeBoxesNamed } from './highlight.ts';

/** A line that ends so near to a box belongs to it. */
const REACH = 3;

/** Without the boxes of that name; or else without the lines that have these words, and the cards that say nothing else. */
export function without(boxes: readonly Box[], written: string): readonly Box[] {
  const whole = wholeBoxesNamed(boxes, written);
  if (whole) return boxes.filter((one) => !whole.includes(one));
  if (boxes.every((one) => linesSaying(one, written) === undefined)) return boxes;
  return boxes.flatMap((one) => {
    const lines = linesSaying(one, written);
    return lines === undefined ? one : (withoutLines(one, lines) ?? []);
  });
}

/** Those of a sheet's boxes that are `kept`, without the lines that have led to the others. */
export function withoutLooseWires(all: readonly Box[], kept: readonly Box[]): readonly Box[] {
  if (kept.length === all.length) return kept;
  const gone = all.filter(({ id, layer }) => layer !== 'frame' && !kept.some((one) => one.id === id));
  return kept.map((one) => withoutWiresTo(one, gone));
}

const isText = ({ type }: Mark): boolean => type === 'text';

const isIn = (area: Rect, { x, y }: Point): boolean =>
  x >= area.x && x <= right(area) && y >= area.y && y <= bottom(area);

function withoutLines(box: Box, lines: readonly TextMark[]): Box | undefined {
  const marks = box.marks.filter((mark) => !lines.includes(mark as TextMark));
  if (box.layer === 'frame') return { ...box, marks };
  if (!marks.some(isText)) return undefined;
  const card = cardBelow(box, lines);
  const isOnCard = (mark: Mark): boolean => {
    const bounds = boundsOf([mark]);
    return card !== undefined && bounds.width <= card.width + 2 * REACH && isIn(card, centre(bounds));
  };
  const isEmptied = !marks.filter(isText).some(isOnCard);
  return { ...box, marks: isEmptied ? marks.filter((mark) => !isOnCard(mark)) : marks };
}

/** A box without any words holds the lines between other boxes. */
function withoutWiresTo(box: Box, gone: readonly Box[]): Box {
  if (box.layer !== 'card' || box.marks.some(isText)) return box;
  const isAtGone = (end: Point): boolean => gone.some((one) => isIn(inset(one, -REACH), end));
  const cut = box.marks.filter((mark) => endsOf(mark).some(isAtGone));
  const ends = cut.flatMap(endsOf);
  const isArrowhead = (mark: Mark): boolean => {
    const [, tip, , fourth] = pointsOf(mark);
    return fourth === undefined && ends.some(({ x, y }) => x === tip?.x && y === tip.y);
  };
  return { ...box, marks: box.marks.filter((mark) => !cut.includes(mark) && !isArrowhead(mark)) };
}

/** Those of a line, whose numbers are all pairs. A pipe stays, because requests still travel along it. */
function pointsOf(mark: Mark): Point[] {
  const pairs = mark.type === 'path' && !mark.isPipe ? [...mark.d.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)] : [];
  return pairs.map(([, x, y]) => point(Number(x), Number(y)));
}

const endsOf = (mark: Mark): Point[] => pointsOf(mark).filter((_, i, all) => i === 0 || i === all.length - 1);
