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
  const edited = boxes.map((one) => {
    if (whole !== undefined) return whole.includes(one) ? undefined : one;
    const lines = linesSaying(one, written);
    return lines === undefined ? one : withoutLines(one, lines);
  });
  if (edited.every((one, i) => one === boxes[i])) return boxes;
  const gone = boxes.filter(({ layer }, i) => edited[i] === undefined && layer !== 'frame');
  return edited.flatMap((one) => (one === undefined ? [] : withoutWiresTo(one, gone)));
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
  const leadsNowhere = (mark: Mark): boolean =>
    mark.type === 'path' &&
    !mark.isPipe &&
    endsOf(mark.d).some((end) => gone.some((one) => isIn(inset(one, -REACH), end)));
  return { ...box, marks: box.marks.filter((mark) => !leadsNowhere(mark)) };
}

/** All numbers of a path are pairs. */
function endsOf(path: string): Point[] {
  const numbers = path.match(/-?[\d.]+/g)?.map(Number) ?? [];
  return [numbers.slice(0, 2), numbers.slice(-2)].map(([x = 0, y = 0]) => point(x, y));
}
