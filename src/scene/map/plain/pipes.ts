/** A pipe leads from the shop to each pod that gets its customers' requests. */

import { destinationsOf } from '../../../model/traffic/requests.ts';
import { BAD, BRAND } from '../../kit/colours.ts';
import { bottom, centre, type Point, point } from '../../kit/geometry.ts';
import { cross, pipe } from '../../kit/sheet/shapes.ts';
import { shopfrontOf } from '../../kit/sheet/shopfront.ts';
import type { Entrance } from '../contents/entrances.ts';
import { hasService } from '../contents/rows.ts';
import { entranceArea } from '../drawing/bars.ts';
import type { PodPlace } from '../drawing/pods.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import type { PlacedRow } from '../layout.ts';

export function addPipes({ sheet, contents, layout }: MapDrawing, pods: ReadonlyMap<string, PodPlace>): void {
  const front = shopfrontOf(sheet);
  if (front === undefined) return;
  const { percent, requests, service } = front;
  const shop = sheet.boxes.find(({ id }) => id === 'browser' || id === 'shop') ?? layout.users;
  const start = point(layout.forksAbove ? centre(shop).x : layout.agents.x / 2 + 2, bottom(layout.users) - 12);
  const fork = point(start.x, (bottom(layout.users) + (layout.columns[0]?.area.y ?? layout.headEnd)) / 2 - 2);
  const [width, radius] = layout.plane || sheet.isNarrow ? [13, 14] : [17, 19];
  const isUsersRoute = ({ key }: Entrance): boolean => key === contents.users?.route;
  // Behind a route, the customers' Service is that of the proxy.
  const routedTo = layout.rows.find(({ bars }) => bars.some(({ entrances }) => entrances.some(isUsersRoute)));
  const colour = routedTo?.colour ?? sheet.apps.of(service)?.colour ?? BRAND;
  const along = (row: PlacedRow | undefined, x: number): Point[] => {
    const bar = row?.bars.find(({ key }) => key === service) ?? row?.bars[0];
    const y = bar ? centre(bar.area).y : (row?.cells.y ?? layout.headEnd + 22) - 8;
    const routed = bar?.entrances.findIndex(isUsersRoute) ?? -1;
    if (row && bar && routed >= 0) {
      const entrance = entranceArea(row, bar, routed);
      const turn = point(entrance.x + 28, centre(entrance).y);
      return [start, point(start.x, turn.y), turn, point(turn.x, y), point(x, y)];
    }
    if (!layout.forksAbove) return [start, point(start.x, y), point(x, y)];
    if (row === layout.rows[0]) return [start, fork, point(x, fork.y)];
    // To a lower row it runs down the node's edge, past the other pods.
    const edge = (layout.columns.findLast(({ area }) => area.x <= x)?.area.x ?? 0) + 4;
    return [start, fork, point(edge, fork.y), point(edge, y), point(x, y)];
  };
  const wayTo = ({ row, tile }: PodPlace, isLost: boolean): Point[] => {
    const { x, y } = centre(tile);
    return [...along(row, x), point(x, isLost ? Math.min(tile.y + 4, y - radius - 10) : y)];
  };
  const addPipe = (name: string, way: readonly Point[], isLost: boolean): void => {
    sheet.lines(`pipe/${name}`, pipe(way, isLost ? BAD : colour, width));
    if (isLost) sheet.add(`lost/${name}`, cross(way.at(-1) as Point, radius), { layer: 'control' });
  };
  // Once all customers are served, no pipe leads to the pod that has failed them.
  const ends = destinationsOf(sheet.state, contents.users).filter(({ isBad }) => !isBad || percent < 100);
  for (const { pod = '', isBad } of ends.toSorted((one, other) => Number(other.isBad) - Number(one.isBad))) {
    const place = pods.get(pod);
    if (place) addPipe(pod, wayTo(place, isBad), isBad);
  }
  // Requests that reach no pod end before the nodes.
  const isDeadEnd = percent === 0 && !ends.some(({ pod = '' }) => pods.has(pod));
  const deadEnd = along(
    layout.rows.find((row) => hasService(row, service ?? '')),
    start.x,
  ).slice(0, 2);
  if (isDeadEnd) addPipe('nowhere', deadEnd, true);
  for (const request of requests) {
    const place = pods.get(request.pod ?? '');
    if (place || isDeadEnd) sheet.bead(request, place ? wayTo(place, request.end !== 'answered') : deadEnd, colour);
  }
}
