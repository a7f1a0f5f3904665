import { point, type Rect, rect } from '../../kit/geometry.ts';
import type { Scene } from '../../kit/scene.ts';
import { placed } from '../../kit/sheet/marks.ts';
/** A part of a scene in its own coordinates. */
export type Fragment = Pick<Scene, 'width' | 'height' | 'boxes' | 'wires'>;

export function moved(fragment: Fragment, x: number, y: number): Fragment {
  return {
    ...fragment,
    boxes: fragment.boxes.map((box) => ({ ...box, x: box.x + x, y: box.y + y })),
    wires: fragment.wires.map((wire) => ({ ...wire, points: wire.points.map((at) => ({ x: at.x + x, y: at.y + y })) })),
  };
}

export function enlarged(fragment: Fragment, scale: number): Fragment {
  if (scale === 1) return fragment;
  const areaOf = ({ x, y, width, height }: Rect): Rect => rect(x * scale, y * scale, width * scale, height * scale);
  return {
    width: fragment.width * scale,
    height: fragment.height * scale,
    boxes: fragment.boxes.map((box) => ({
      ...box,
      ...areaOf(box),
      handle: box.handle && areaOf(box.handle),
      marks: box.marks.map((mark) => placed(mark, point(0, 0), scale)),
    })),
    wires: fragment.wires.map((wire) => ({
      ...wire,
      points: wire.points.map(({ x, y }) => point(x * scale, y * scale)),
    })),
  };
}
