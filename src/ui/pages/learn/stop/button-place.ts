import { bottom, centre, type Point, type Rect, rect, right } from '../../../../scene/kit/geometry.ts';
import type { Scene } from '../../../../scene/kit/scene.ts';
import { cellsIn } from '../../../../words/writing.ts';

/** About the size of the button, in pixels. */
const HEIGHT = 36;
const PADDING = 52;
const LETTER = 8;

/** The middle of a button at the edge of a part: below it, unless it would hide fewer words and pods elsewhere. */
export function placeBeside(part: Rect, label: string, scene: Pick<Scene, 'boxes' | 'width'>): Point {
  const half = (PADDING + LETTER * cellsIn(label)) / 2;
  const { x, y } = centre(part);
  const inside = Math.max(half, Math.min(x, scene.width - half));
  const worthSeeing = scene.boxes.flatMap((box): Rect[] =>
    box.id.startsWith('Pod/') && box !== part
      ? [box]
      : box.marks.flatMap((mark) =>
          mark.type === 'text' ? rect(box.x + mark.x, box.y + mark.y - mark.size / 2, mark.width, mark.size) : [],
        ),
  );
  const hiddenAt = (at: Point): number =>
    worthSeeing.filter(
      (one) =>
        Math.abs(centre(one).x - at.x) < half + one.width / 2 &&
        Math.abs(centre(one).y - at.y) < (HEIGHT + one.height) / 2,
    ).length;
  return [
    { x: inside, y: part.y - 16 },
    { x: right(part) + half, y },
    { x: part.x - half, y },
  ]
    .filter((at) => at.y >= HEIGHT / 2 && at.x >= half && at.x <= scene.width - half)
    .reduce((best, at) => (hiddenAt(at) < hiddenAt(best) ? at : best), { x: inside, y: bottom(part) + 16 });
}
