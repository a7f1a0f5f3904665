import { bottom, centre, type Point, type Rect, right } from '../../../../scene/geometry.ts';
import type { Scene } from '../../../../scene/scene.ts';

/** About the size of the button, in pixels. */
const [HEIGHT, PADDING, LETTER] = [36, 52, 8];

/** The middle of a button at the edge of a part: below it, unless it would hide fewer words on another side. */
export function placeBeside(part: Rect, label: string, scene: Pick<Scene, 'boxes' | 'width'>): Point {
  const half = (PADDING + LETTER * label.length) / 2;
  const { x, y } = centre(part);
  const inside = Math.max(half, Math.min(x, scene.width - half));
  const hiddenAt = (at: Point): number =>
    scene.boxes.flatMap((box) =>
      box.marks.filter(
        (mark) =>
          mark.type === 'text' &&
          Math.abs(box.x + mark.x + mark.width / 2 - at.x) < half + mark.width / 2 &&
          Math.abs(box.y + mark.y - at.y) < (HEIGHT + mark.size) / 2,
      ),
    ).length;
  return [
    { x: inside, y: part.y - 16 },
    { x: right(part) + half, y },
    { x: part.x - half, y },
  ]
    .filter((at) => at.y >= HEIGHT / 2 && at.x >= half && at.x <= scene.width - half)
    .reduce((best, at) => (hiddenAt(at) < hiddenAt(best) ? at : best), { x: inside, y: bottom(part) + 16 });
}
