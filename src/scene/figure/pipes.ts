/** Draws the lines between cards, and says where requests run in them. */
import { BAD, CANVAS, mix, SOFT } from '../kit/colours.ts';
import { type Point, pathOf, point, pointAt } from '../kit/geometry.ts';
import { pipeColour } from '../kit/sheet/colours.ts';
import { arrow, line, shifted } from '../kit/sheet/marks.ts';
import { cross, thinLine } from '../kit/sheet/shapes.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';
import { FAILED_CALL } from './calls.ts';
import type { Way } from './film.ts';
import type { Route } from './routes.ts';

/** A page rounds each point to a pixel, which makes a curve of many points wobble. */
const thinned = (points: readonly Point[]): readonly Point[] =>
  points.filter((_, i, { length }) => length < 16 || i === 0 || i % 3 === 2 || i >= length - 2);

export function addRoutes(sheet: Sheet, routes: readonly Route[], hasCalls: boolean): void {
  // Where lines share a trunk, the one that works lies on top, and the thinner of two.
  const rank = ({ shape, isFailing }: Route): number => (shape !== 'pipe' ? 0 : isFailing ? 1 : 2);
  for (const route of routes.toSorted(
    (one, other) => rank(one) - rank(other) || (other.share ?? 1) - (one.share ?? 1),
  )) {
    const { from, to, shape, colour, isFailing, isDead, share } = route;
    const points = thinned(route.isBackward ? route.points.toReversed() : route.points);
    const id = `${from.id}>${to.id}`;
    const way = pathOf(points);
    const before = (distance: number): Point => pointAt(way, 1 - distance / way.length);
    const upTo = (distance: number): Point[] => [...points.slice(0, -1), before(distance)];
    const stroke = isDead ? pipeColour(BAD) : hasCalls ? colour : mix(colour, (share ?? 1) < 0.2 ? 90 : 60, CANVAS);
    const strokeWidth = Math.max(isFailing ? 8 : 0, Math.round(3 + (hasCalls ? 7 : 19) * (share ?? 1)));
    // Between apps, only an arrowhead says who calls whom.
    const hasHead = hasCalls && !isFailing;
    const base = before(16);
    const tip = before(4);
    const barb = (side: number): Point => shifted(base, side * (tip.y - base.y), side * (base.x - tip.x));
    if (shape === 'pipe')
      sheet.lines(share === undefined ? id : `share/${id}`, [
        line(hasHead ? upTo(15) : points, { stroke, strokeWidth, radius: 26 }),
        hasHead && line([barb(0.9), tip, barb(-0.9), barb(0.9)], { fill: stroke, stroke, strokeWidth: 4, radius: 0 }),
      ]);
    else
      sheet.lines(
        id,
        shape === 'thin' ? thinLine(points) : arrow(upTo(4), route.relation === 'refused' ? BAD : SOFT, 2.5),
      );
    if (isFailing) sheet.add(`${id}/fails`, cross(before(12)), { layer: 'control' });
  }
}

/** A request runs through one pipe after the other, and passes below what stands between them. */
export function waysOf(routes: readonly Route[], scale: number): Partial<Record<string, Way>> {
  const ways: Partial<Record<string, Way>> = {};
  // Of several callers, the requests are shown of one that gets through.
  const pipes = routes.filter(({ shape }) => shape === 'pipe');
  for (const { from, to, colour, points, isCall, isDead, isFailing } of pipes) {
    const own = points.map(({ x, y }) => point(x * scale, y * scale));
    const before = isCall ? undefined : ways[from.id];
    const undecided =
      before && before.colour !== colour
        ? Math.round(pathOf([...before.points, ...own.slice(0, 1)]).length - 9 * scale)
        : before?.undecided;
    const way = {
      points: [...(before?.points ?? []), ...own],
      colour,
      radius: 9 * scale,
      ...(undecided && { undecided }),
    };
    if (isCall && isFailing) ways[FAILED_CALL] = way;
    if (isCall && isDead && pipes.some((other) => other.to === to && !other.isDead)) continue;
    ways[to.id] ??= way;
    // Requests that reach no pod end at the backend that has none.
    if (isDead && from.id.startsWith('HTTPRoute/') && to.objects[0]?.kind !== 'Pod') ways[''] = way;
    if (from.id === 'users' || (isCall && isDead)) ways[''] ??= way;
  }
  return ways;
}
