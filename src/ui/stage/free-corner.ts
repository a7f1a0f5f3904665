import { bottom, overlaps, type Point, rect, right } from '../../scene/kit/geometry.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { staysInSight } from './obstacles.ts';

/** The button's height, and its width without words. */
const SIZE = 24;
/** Its width with the longest translation. */
const WITH_WORDS = 144;

/** Where a box's button covers no text, plug or other component: the button's top right corner, and whether it has room for its words. */
export function freeCorner(
  box: Box,
  { boxes, width }: Scene,
  wantsWords: boolean,
): Point & { readonly hasWords: boolean } {
  const corners = [
    { x: right(box) + 12, y: box.y - 17 },
    { x: right(box) + 12, y: bottom(box) - 12 },
    { x: right(box) - 2, y: bottom(box) - SIZE - 2 },
    { x: right(box) + SIZE - 4, y: box.y + box.height / 2 - 12 },
  ].map(({ x, y }) => ({ x: Math.min(x, width), y }));
  const alongEdges = Array.from({ length: Math.ceil(box.width / SIZE) }, (_, i) =>
    [box.y - SIZE + 2, bottom(box) - 2].map((y) => ({ x: right(box) - i * SIZE, y })),
  ).flat();
  const places = [
    ...(wantsWords ? corners : []).map((corner) => ({ ...corner, hasWords: true })),
    ...[...corners, ...alongEdges].map((corner) => ({ ...corner, hasWords: false })),
  ];
  const isFree = ({ x, y, hasWords }: (typeof places)[number]): boolean =>
    boxes.every((other) =>
      other.marks.every((mark) => {
        if (mark.type !== 'text') return true;
        const left = other.x + mark.x;
        const middle = other.y + mark.y;
        const isBeside = left >= x || left + mark.width <= x - (hasWords ? WITH_WORDS : SIZE);
        return isBeside || Math.abs(middle - y - SIZE / 2) >= (SIZE + mark.size) / 2 - 1;
      }),
    );
  const kept = boxes.filter((other) => other !== box && staysInSight(other) && !holds(other, box));
  const isClear = ({ x, y, hasWords }: (typeof places)[number]): boolean => {
    const length = hasWords ? WITH_WORDS : SIZE;
    return !kept.some((other) => overlaps(other, rect(x - length, y, length, SIZE)));
  };
  return places.filter(isClear).find(isFree) ?? places.find(isFree) ?? { ...(corners[0] as Point), hasWords: false };
}

const holds = (outer: Box, inner: Box): boolean =>
  outer.x <= inner.x && outer.y <= inner.y && right(outer) >= right(inner) && bottom(outer) >= bottom(inner);
