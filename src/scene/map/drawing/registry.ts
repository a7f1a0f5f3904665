/** The registry's card, and a wire to each runtime that pulls from it. */

import { BAD, BRAND, SOFT } from '../../kit/colours.ts';
import { bottom, centre, type Point, pathOf, point, pointAt, type Rect, right } from '../../kit/geometry.ts';
import { badge, card } from '../../kit/sheet/component-card.ts';
import { type Drawing, disc } from '../../kit/sheet/marks.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import { text } from '../../kit/sheet/type.ts';
import { FINE, px } from '../../kit/sheet/units.ts';
import { hasFailed, type Pull, type Registry, spokenPull, spokenTags } from '../contents/registry.ts';
import { hasCards } from '../layout/agents.ts';
import type { PlacedColumn } from '../layout/index.ts';
import { LINE, widthOf } from '../measures.ts';
import { TEXT } from '../text.ts';
import { agentAreas } from './agents.ts';
import type { MapDrawing } from './shared.ts';

const MARGIN = px(10);
const DOT = px(5);
const MOST_SPOKEN = 6;

export function addRegistry(map: MapDrawing): void {
  const { sheet, layout } = map;
  const { registry } = map.contents;
  const area = layout.top.registry;
  if (registry === undefined || area === undefined) return;
  const pulls = registry.pulls.slice(0, MOST_SPOKEN).map(spokenPull);
  const label = [`${TEXT.registry.title}: ${spokenTags(registry)}`, ...pulls].join('; ');
  sheet.add('registry', [card(area), faceOf(registry, area)], {
    area,
    label,
    tooltip: label,
    glides: true,
    selects: { type: 'ghost', component: 'registry' },
  });
  // Pulls that work lie on top, so that the shared line stays whole while anything uses it.
  const shown = layout.columns.flatMap((column) => {
    const pull = registry.pulls.find(({ node }) => column.nodes.includes(node));
    return pull ? { column, pull } : [];
  });
  for (const { column, pull } of shown.toSorted((a, b) => (a.pull.share ?? -1) - (b.pull.share ?? -1)))
    addPull(map, area, column, pull);
  if (shown.some(({ pull }) => hasFailed(pull)))
    sheet.add('registry/refusal', cross(point(right(area), centre(area).y), px(8)));
}

/** A low card has one line, and a narrow one only its icon. */
function faceOf(registry: Registry, area: Rect): Drawing {
  const isTall = area.height >= 2 * LINE;
  const size = px(isTall ? 26 : 18);
  const { y } = centre(area);
  const { title } = TEXT.registry;
  const start = area.x + 2 * MARGIN + size;
  const width = right(area) - MARGIN - 2 - start;
  if (width < widthOf(title, true)) return badge(centre(area), 'registry', size);
  const indent = isTall ? 0 : widthOf(title, true) + MARGIN;
  const failure = registry.pulls.find(hasFailed);
  const words = (failure ? refusalOf(registry, failure) : listsOf(registry)).find(
    (one) => widthOf(one, false, FINE) <= width - indent,
  );
  const style = { width, align: 'start', isName: true } as const;
  const rise = isTall && words ? px(9) : 0;
  return [
    badge(point(area.x + MARGIN + size / 2, y), 'registry', size),
    text(point(start, y - rise), title, { ...style, isBold: true }),
    words !== undefined &&
      text(point(start + indent, y + rise), words, { ...style, size: FINE, colour: failure ? BAD : SOFT }),
  ];
}

/** From the longest to the shortest. The tag that is being pulled, or else the newest, is the last to go. */
function listsOf({ tags, pulls: [pull] }: Registry): string[] {
  if (tags.length === 0) return [TEXT.registry.empty];
  const last = tags.find((tag) => tag === pull?.image) ?? (tags.at(-1) as string);
  const more = tags.length > 1 ? ` +${tags.length - 1}` : '';
  return [tags.join(', '), last + more, withoutPath(last) + more, TEXT.registry.tags(tags.length)];
}

function refusalOf({ tags }: Registry, { image }: Pull): string[] {
  const isLacking = !tags.includes(image) && !image.includes('@');
  return [
    ...(isLacking ? [image, withoutPath(image)].map((one) => TEXT.registry.lacks(one)) : []),
    TEXT.registry.refusal,
  ];
}

const withoutPath = (image: string): string => image.replace(/^.*\//, '…/');

function addPull(map: MapDrawing, from: Rect, column: PlacedColumn, { share }: Pull): void {
  const { sheet, layout } = map;
  const runtime = agentAreas(map, column).get('containerd');
  const to = runtime ? `containerd@${column.node}` : `tray/${column.id}`;
  const start = point(right(from), centre(from).y);
  const marginX = (start.x + sheet.width) / 2;
  const rest = wayFromMargin(map, column, marginX);
  const points = [start, point(marginX, start.y), ...rest];
  // Only the way straight in from the margin has room for an arrow.
  const end = rest.length === 2 && runtime && hasCards(layout.agents.form) ? 'arrow' : undefined;
  const look = share === undefined ? { colour: BAD, isDashed: true } : ({ colour: BRAND, end } as const);
  sheet.wires.push({ id: `registry ${to}`, from: 'registry', to, points, width: px(1.5), ...look });
  if (share === undefined) return;
  // Below icons it passes close to their names, so there it stays behind them.
  const layer = hasCards(layout.agents.form) ? 'item' : 'card';
  sheet.add(`pull/${column.id}`, disc(pointAt(pathOf(points), share), DOT, { fill: BRAND }), { layer });
}

/** Along the foot of the nodes, where nothing else runs. Where no runtime is drawn, it ends at the node's plate. */
function wayFromMargin(map: MapDrawing, column: PlacedColumn, marginX: number): Point[] {
  const { columns, agents } = map.layout;
  const areas = agentAreas(map, column);
  const runtime = areas.get('containerd');
  const next = columns[columns.indexOf(column) + 1];
  const laneY = agents.y + agents.height - agents.below / 2;
  if (runtime && hasCards(agents.form) && (next || areas.has('cni'))) {
    const { x } = centre(runtime);
    return [point(marginX, laneY), point(x, laneY), point(x, bottom(runtime))];
  }
  // An icon has its name below it, so the wire comes from the side.
  const target = runtime ?? column.plate;
  const x = runtime && areas.has('cni') ? right(runtime) + 2 : next && (right(column.area) + next.area.x) / 2;
  const { y } = centre(target);
  const turns = x === undefined ? [point(marginX, y)] : [point(marginX, laneY), point(x, laneY), point(x, y)];
  return [...turns, point(right(target), y)];
}
