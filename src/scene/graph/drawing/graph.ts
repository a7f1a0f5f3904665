/** Lays a graph out and draws it, for a README and for the stage alike. */
import { listed } from '../../../words/lists.ts';
import { INK, mix, OUTLINE, SOFT } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { optional } from '../../kit/drawing/row.ts';
import { type Rect, rect, type Size } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import { shifted } from '../../kit/sheet/marks.ts';
import { type Island, islandsOf, type Room } from '../layout/arrange.ts';
import { crossingsAt } from '../layout/crossings.ts';
import { extentOf, pack } from '../layout/pack.ts';
import { evenlyLaidOut, FRAME } from '../layout/place.ts';
import { type Arrow, type Graph, membersOf, type Part } from '../reading/parts.ts';
import { WORDS } from '../text.ts';
import { type Behaviour, type Block, beside, boxesOf, line, note, painted, strong } from './blocks.ts';
import { type Card, cardOf } from './cards.ts';
import { type Fragment, moved } from './fragment.ts';
import { coloured, wireOf, withDashesInStep } from './wires.ts';

/** What a running cluster adds to the drawing. */
export interface Overlay {
  cardOf(part: Part): Card;
  wireOf(arrow: Arrow, plain: Wire): Wire;
  frameOf(namespace: string): { readonly behaviour: Behaviour; readonly control: Block };
}

/** Its size is the one that it has while all cards have their usual sizes. */
export interface PlannedGraph extends Size {
  draw(): Fragment;
}

export function plannedGraph(graph: Graph, room: Room, overlay?: Overlay): PlannedGraph {
  const parts = graph.parts.flatMap((part) => [part, ...(part.members ?? [])]);
  const cards = new Map(parts.map((part) => [part, overlay?.cardOf(part) ?? cardOf(part)]));
  const sizeOf = (part: Part, isDown: boolean): Card => {
    const card = cards.get(part) as Card;
    return (!isDown && card.narrow) || card;
  };
  // An arrow through the middle of a frame leaves room for the name on either side.
  const leastWidthOf = (name: string, isDown: boolean): number =>
    Math.min(room.width, (isDown ? 2 : 1) * (strong(name).width + 50));
  const islands = islandsOf(graph, room, {
    sizeOf: (part, isDown) => sizeOf(part, isDown).usual ?? sizeOf(part, isDown),
    leastWidthOf,
  });
  const placesOf = (sizes: readonly Size[]): Rect[] =>
    pack(sizes, Math.max(room.width, ...sizes.map(({ width }) => width)));

  const drawIsland = (island: Island): Fragment => {
    const { width, height, areas, frames, routes } = evenlyLaidOut(island.graph, island.plan, { sizeOf, leastWidthOf });
    const lines = [...routes].map(([arrow, points]) => {
      const plain = wireOf(arrow, points);
      return overlay?.wireOf(arrow, plain) ?? plain;
    });
    // Arrows share their trunks, so those that stand out lie on top.
    const wires = coloured(lines.map(withDashesInStep), SOFT).toSorted((one, other) => one.width - other.width);
    const boxes = [...areas].flatMap(([part, area]) => {
      const card = sizeOf(part, island.plan.isDown);
      if (part.members) return boxesOf({ id: part.id, layer: 'frame' }, card, area);
      const behaviour = card.behaviour ?? { id: part.id, aliases: card.aliases, label: labelOf(part, graph.arrows) };
      return boxesOf({ layer: 'card', ...behaviour }, card, area);
    });
    return {
      width,
      height,
      wires,
      boxes: [...[...frames].flatMap(([name, area]) => frameBoxes(name, area, wires, overlay)), ...boxes],
    };
  };

  return {
    ...extentOf(placesOf(islands)),
    draw() {
      const drawn = islands.map(drawIsland);
      const places = placesOf(drawn);
      const all = places.map(({ x, y }, i) => moved(drawn[i] as Fragment, x, y));
      return {
        ...extentOf(places),
        boxes: all.flatMap(({ boxes }) => boxes),
        wires: all.flatMap(({ wires }) => wires),
      };
    },
  };
}

function labelOf(part: Part, arrows: readonly Arrow[]): string {
  const callees = [...arrows, ...(part.stores ?? [])]
    .filter(({ from, type }) => membersOf(from).some(({ id }) => id === part.id) && type !== 'guess')
    .flatMap(({ to }) => membersOf(to).map(({ name }) => name));
  const words = [part.name, part.kind, ...part.rows.map(({ name }) => name)].filter(Boolean).join(', ');
  return callees.length === 0 ? words : WORDS.leadsTo(words, listed(callees));
}

/** The title takes the first stretch along the top that no line crosses and that is wide enough, or else the widest. */
function frameBoxes(name: string, area: Rect, wires: readonly Wire[], overlay: Overlay | undefined): Box[] {
  const { behaviour = { id: `Namespace//${name}` }, control } = overlay?.frameOf(name) ?? {};
  const heading = beside([line([optional(1, note(WORDS.namespace)), strong(name)]), control], 2, 0);
  const crossed = crossingsAt(wires, area.y, area.y + FRAME.top - 6).map((x) => x - area.x);
  const edges = [4, ...crossed.filter((x) => x > 0 && x < area.width), area.width];
  const free = edges
    .slice(1)
    .map((end, i) => {
      const start = (edges[i] ?? 0) + 8;
      return rect(start, 5, Math.min(heading.width, end - 8 - start), heading.height);
    })
    .reduce((one, other) => (other.width > one.width ? other : one));
  const paint = { fill: mix(INK, 3), stroke: OUTLINE, strokeWidth: 1.25 };
  if (overlay) {
    const frame = painted(paint, 16, { ...heading, draw: () => heading.draw(free) });
    return boxesOf(
      { ...behaviour, layer: 'frame', handle: { ...free, width: Math.max(24, free.width - 24) } },
      frame,
      area,
    );
  }
  // A README has no tooltip for a name that is cut, so there the title covers the lines instead.
  const place = free.width < strong(name).width ? { ...free, x: FRAME.left, width: strong(name).width } : free;
  return [
    { ...behaviour, layer: 'frame', ...area, marks: [ground(area, 16, paint)] },
    ...boxesOf({ id: `title/${name}` }, painted({ fill: paint.fill }, 4, heading), {
      ...place,
      ...shifted(place, area.x, area.y),
    }),
  ];
}
