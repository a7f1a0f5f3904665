/** Every component has one wire to the API server. It ends at the latest card that the component has written or read. */

import { isNodeAgent, programAt } from '../../../model/machines/address.ts';
import { isBetween, linkBetween } from '../../../model/machines/links.ts';
import { BAD, FAINT, hueOf, OUTLINE, WARN } from '../../kit/colours.ts';
import { bottom, centre, type Point, point, type Rect, right } from '../../kit/geometry.ts';
import type { Wire } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { replicasOf } from '../../kit/status.ts';
import { withStep } from '../../kit/wires.ts';
import type { Card } from '../contents/cards.ts';
import type { Layout, Placed } from '../layout.ts';
import { RAIL, TRUNK } from '../measures.ts';
import type { PlaneLayout } from '../plane-layout.ts';
import type { MapDrawing } from './shared.ts';

export function controlWires(map: MapDrawing, plane: PlaneLayout): Wire[] {
  const { sheet, contents } = map;
  // The plain map has arrows and messages of its own.
  const cards = contents.isPlain ? [] : plane.cards;
  const { step, numbered } = sheet.focus;
  const all = [...spokeWires(map, plane, cards), ...nodeWires(map, plane, cards), ...cloudWires(map, plane)];
  const wires = contents.isPlain
    ? all.map((wire) => ({ ...wire, carries: undefined, colour: FAINT, width: 3 }))
    : withStep(all, step, numbered);
  const faultsOn = ({ link }: Wire): string[] =>
    sheet.state.faults.filter((one) => link && isBetween(one, link)).map(({ fault }) => fault.kind);
  const isBroken = (wire: Wire): boolean => faultsOn(wire).length > 0;
  const broken = (wire: Wire): Wire =>
    faultsOn(wire).includes('partition')
      ? { ...wire, colour: BAD, isDashed: true, start: 'cross', end: undefined }
      : { ...wire, colour: WARN, isDashed: true };
  // Whole wires lie on top, so that a shared trunk stays whole while anything uses it.
  return [...wires.filter(isBroken).map(broken), ...wires.filter((wire) => !isBroken(wire))];
}

function wireFrom({ state }: Sheet, from: string, points: readonly Point[], side = from): Wire {
  // Whatever runs outside the control plane reaches it through its load balancer, if it has one.
  const balancer = side === 'kubectl' || side !== from ? replicasOf(state, 'load-balancer')[0] : undefined;
  const link = programAt(from) ? undefined : linkBetween(side, balancer?.address ?? 'apiserver', state.addresses());
  return {
    id: `${from} apiserver`,
    from,
    to: 'apiserver',
    points,
    link,
    carries: 'control',
    colour: OUTLINE,
    width: 2.5,
  };
}

function spokeWires(
  { sheet }: MapDrawing,
  { spokes, apiserver: { area: apiserver } }: PlaneLayout,
  cards: readonly Placed<Card>[],
): Wire[] {
  return spokes
    .filter(({ mode }) => mode !== 'absent')
    .map(({ id: spoke, area }, i): Wire => {
      const { x, y } = centre(area);
      const card = cards.findLast(({ writer }) => writer === spoke) ?? cards.findLast(({ reader }) => reader === spoke);
      const writes = card?.writer === spoke;
      const rail = right(area) + Math.max(10, 34 - 6 * i);
      const level = card ? centre(card.area).y + (writes ? -6 : 10) : apiserver.y + Math.max(12, 44 - 8 * i);
      const beside =
        spoke === 'etcd'
          ? [point(x, area.y), point(x, bottom(apiserver))]
          : [point(right(area), y), point(rail, y), point(rail, level), point(right(apiserver), level)];
      const below =
        y > bottom(apiserver)
          ? [point(area.x, y), point(centre(apiserver).x, y), point(centre(apiserver).x, bottom(apiserver))]
          : [point(area.x, y), point(right(apiserver), y)];
      const wire = wireFrom(sheet, spoke, area.x < right(apiserver) ? beside : below);
      return card ? { ...wire, colour: hueOf(spoke), [writes ? 'end' : 'start']: 'arrow' } : wire;
    });
}

/**
 * On the plain map no two nodes share a wire, lest they seem to talk to each other. This is the end of the level piece
 * of a column's wire.
 */
export function laneOf({ columns, agents, isPlaneBeside }: Layout, board: Rect, index: number): Point {
  const share = index / Math.max(1, columns.length - 1);
  if (isPlaneBeside) return point(board.x, bottom(agents) + 52 - 26 * share);
  const { x } = centre(columns[index]?.area ?? board);
  return point(Math.min(x, right(board) - 24 - 80 * (1 - share)), bottom(agents) + 8 + 18 * share);
}

function nodeWires(
  { sheet, contents, layout }: MapDrawing,
  { frame, apiserver: { area: apiserver } }: PlaneLayout,
  cards: readonly Placed<Card>[],
): Wire[] {
  const card = cards.findLast(({ writer, reader = '' }) => isNodeAgent(writer) || isNodeAgent(reader));
  const level = card ? centre(card.area).y : Math.min(bottom(apiserver) - 12, bottom(layout.agents) + TRUNK);
  return layout.columns.map(({ id, nodes, area }, i) => {
    const start = point(centre(area).x, bottom(area));
    const { x, y } = contents.isPlain ? laneOf(layout, apiserver, i) : point(centre(apiserver).x, start.y + TRUNK);
    const beside = contents.isPlain
      ? [point(x, y)]
      : [point(frame.x - RAIL, y), point(frame.x - RAIL, level), point(apiserver.x, level)];
    const rest = layout.isPlaneBeside ? beside : [point(x, y), point(x, apiserver.y)];
    const own = [start, point(start.x, y)] as const;
    return { ...wireFrom(sheet, `tray/${id}`, [...own, ...rest], id), machines: nodes, own };
  });
}

function cloudWires({ sheet, layout }: MapDrawing, { spokes, outside: [cloud] }: PlaneLayout): Wire[] {
  const manager = spokes.find(({ id, mode }) => id === 'cloud-controller-manager' && mode !== 'absent');
  if (manager === undefined || cloud === undefined) return [];
  const start = point(right(manager.area), centre(manager.area).y + 9);
  const end = point(right(cloud.area), centre(cloud.area).y);
  const rail = start.x + (layout.isPlaneBeside ? 46 : 11);
  const wire = wireFrom(sheet, manager.id, [start, point(rail, start.y), point(rail, end.y), end]);
  const link = linkBetween(manager.id, cloud.id, sheet.state.addresses());
  return [{ ...wire, id: `${manager.id} ${cloud.id}`, to: cloud.id, link }];
}
