/** Every component has one wire to the API server. It ends at the latest card that the component has written or read. */

import { isNodeAgent, programAt } from '../../../model/address.ts';
import { isBetween, linkBetween } from '../../../model/links.ts';
import { BAD, hueOf, OUTLINE, WARN } from '../../kit/colours.ts';
import { bottom, centre, type Point, point, right } from '../../kit/geometry.ts';
import type { Wire } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { replicasOf } from '../../kit/status.ts';
import { withStep } from '../../kit/wires.ts';
import type { Card } from '../contents/cards.ts';
import type { Placed } from '../layout.ts';
import { PART_HEIGHT, type PlaneLayout } from '../plane-layout.ts';
import type { MapDrawing } from './shared.ts';

export function addControlWires(map: MapDrawing, plane: PlaneLayout, cards: readonly Placed<Card>[]): void {
  const { sheet } = map;
  const { step, numbered } = sheet.focus;
  const wires = withStep(
    [...spokeWires(map, plane, cards), ...nodeWires(map, plane, cards), ...cloudWires(map, plane)],
    step,
    numbered,
  );
  const faultsOn = ({ link }: Wire): string[] =>
    sheet.state.faults.filter((one) => link && isBetween(one, link)).map(({ fault }) => fault.kind);
  const isBroken = (wire: Wire): boolean => faultsOn(wire).length > 0;
  const broken = (wire: Wire): Wire =>
    faultsOn(wire).includes('partition')
      ? { ...wire, colour: BAD, isDashed: true, start: 'cross', end: undefined }
      : { ...wire, colour: WARN, isDashed: true };
  // Whole wires lie on top, so that a shared trunk stays whole while anything uses it.
  sheet.wires.push(...wires.filter(isBroken).map(broken), ...wires.filter((wire) => !isBroken(wire)));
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
  { sheet, layout }: MapDrawing,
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
      const wire = wireFrom(sheet, spoke, layout.isPlaneBeside ? beside : below);
      return card ? { ...wire, colour: hueOf(spoke), [writes ? 'end' : 'start']: 'arrow' } : wire;
    });
}

function nodeWires(
  { sheet, layout }: MapDrawing,
  { frame, apiserver: { area: apiserver } }: PlaneLayout,
  cards: readonly Placed<Card>[],
): Wire[] {
  const card = cards.findLast(({ writer, reader = '' }) => isNodeAgent(writer) || isNodeAgent(reader));
  const level = card ? centre(card.area).y : apiserver.y + PART_HEIGHT.named / 2;
  return layout.columns.map(({ id, nodes, area }) => {
    const start = point(centre(area).x, bottom(area));
    const trunk = start.y + 15;
    const rest = layout.isPlaneBeside
      ? [point(frame.x - 9, trunk), point(frame.x - 9, level), point(apiserver.x, level)]
      : [point(centre(apiserver).x, trunk), point(centre(apiserver).x, apiserver.y)];
    const own = [start, point(start.x, trunk)] as const;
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
