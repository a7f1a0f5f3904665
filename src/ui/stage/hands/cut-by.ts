import { centre, type Point } from '../geometry.ts';
import type { Layout } from '../layout/types.ts';

const isLeft = (a: Point, b: Point, of: Point): boolean => (b.x - a.x) * (of.y - a.y) > (b.y - a.y) * (of.x - a.x);

/** How often a line crosses the straight piece between two points. */
const crossings = (line: readonly Point[], a: Point, b: Point): number =>
  line.slice(1).filter((to, i) => {
    const from = line[i]!;
    return isLeft(a, b, from) !== isLeft(a, b, to) && isLeft(from, to, a) !== isLeft(from, to, b);
  }).length;

/** The parts that a stroke of the hand cuts off: the machines that it goes around, else those whose wires it crosses. */
export function cutBy(stroke: readonly Point[], { machines, edges }: Layout): readonly string[] {
  const loop = [...stroke, ...stroke.slice(0, 1)];
  const inside = machines.filter(({ rect }) => crossings(loop, centre(rect), { x: -1e6, y: 0 }) % 2 === 1);
  if (inside.length > 0) return inside.map(({ name }) => `node/${name}`);
  return edges
    .filter(
      ({ isHidden, points }) => !isHidden && points.slice(1).some((to, i) => crossings(stroke, points[i]!, to) > 0),
    )
    .map(({ from }) => from);
}
