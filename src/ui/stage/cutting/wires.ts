/** Finds the wires that a pointer or a stroke of the hand means. */
import { centre, distanceTo, type Point } from '../../../scene/kit/geometry.ts';
import type { Scene, Wire } from '../../../scene/kit/scene.ts';

/** How near the pointer has to be, in pixels of the screen. */
const REACH = 8;

/** The wire under the pointer, if it can be cut. The trunk belongs to all nodes, so only its branches count. */
export const wireAt = ({ wires }: Scene, at: Point, zoom: number): Wire | undefined =>
  wires.find(({ link, own, points }) => link !== undefined && distanceTo(own ?? points, at) < REACH / zoom);

/** The parts that a stroke cuts off: the machines that it goes around, or else those whose wires it crosses. */
export function cutBy(stroke: readonly Point[], { boxes, wires }: Scene): string[] {
  const loop = [...stroke, ...stroke.slice(0, 1)];
  const inside = boxes.filter(
    (box) => box.id.startsWith('node/') && crossings(loop, centre(box), { x: -1e6, y: 0 }) % 2 === 1,
  );
  if (inside.length > 0) return inside.map(({ id }) => id);
  return wires
    .filter(
      ({ link, points }) => link && points.slice(1).some((to, i) => crossings(stroke, points[i] as Point, to) > 0),
    )
    .flatMap(({ from, machines }) => machines?.map((name) => `node/${name}`) ?? from);
}

const isLeft = (a: Point, b: Point, of: Point): boolean => (b.x - a.x) * (of.y - a.y) > (b.y - a.y) * (of.x - a.x);

/** How often a line crosses the straight piece between two points. */
const crossings = (line: readonly Point[], a: Point, b: Point): number =>
  line.slice(1).filter((to, i) => {
    const from = line[i] as Point;
    return isLeft(a, b, from) !== isLeft(a, b, to) && isLeft(from, to, a) !== isLeft(from, to, b);
  }).length;
