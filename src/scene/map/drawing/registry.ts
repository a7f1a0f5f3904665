/** The registry's card, and a wire to each runtime that pulls from it. */

import { BAD, BRAND, SOFT } from '../../kit/colours.ts';
import { centre, type Point, pathOf, point, pointAt, type Rect, right } from '../../kit/geometry.ts';
import { badge, card } from '../../kit/sheet/component-card.ts';
import { type Drawing, disc } from '../../kit/sheet/marks.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import { text } from '../../kit/sheet/type.ts';
import { FINE, px } from '../../kit/sheet/units.ts';
import { hasFailed, type Pull, type Registry, spokenPull, spokenTags } from '../contents/registry.ts';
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

/**
 * Down the map's margin, and along the foot of the nodes, where nothing else runs. It ends at the runtime, or where
 * that is not drawn or has another agent beside it, at the node's plate.
 */
function addPull(map: MapDrawing, from: Rect, column: PlacedColumn, { share }: Pull): void {
  const { sheet, layout } = map;
  const [agent, runtime] = [...agentAreas(map, column)].at(-1) ?? [];
  const end = agent === 'containerd' && runtime ? runtime : undefined;
  const to = end ? `containerd@${column.node}` : `tray/${column.id}`;
  const { y } = centre(end ?? column.plate);
  const start = point(right(from), centre(from).y);
  const marginX = (start.x + sheet.width) / 2;
  const next = layout.columns[layout.columns.indexOf(column) + 1];
  const laneY = layout.agents.y + layout.agents.height - layout.agents.below / 2;
  const gapX = next && (right(column.area) + next.area.x) / 2;
  const turns: Point[] =
    gapX === undefined ? [point(marginX, y)] : [point(marginX, laneY), point(gapX, laneY), point(gapX, y)];
  const points = [start, point(marginX, start.y), ...turns, point(right(end ?? column.plate), y)];
  const look =
    share === undefined ? { colour: BAD, isDashed: true } : { colour: BRAND, end: end && ('arrow' as const) };
  sheet.wires.push({ id: `registry ${to}`, from: 'registry', to, points, width: px(1.5), ...look });
  if (share !== undefined) sheet.lines(`pull/${column.id}`, disc(pointAt(pathOf(points), share), DOT, { fill: BRAND }));
}
