/** A Service is a bar across all nodes, with the ways in from outside above it. */

import type { Service } from '../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/protocol/cluster-state.ts';
import { countEndpoints } from '../../../model/traffic/requests.ts';
import { BAD, BAD_SURFACE, BRAND, INK, mix, SOFT, SURFACE } from '../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { box, shifted } from '../../kit/sheet/marks.ts';
import { cross, servicePaint } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { named, SMALL, text, widestOf } from '../../kit/sheet/type.ts';
import { isStarting } from '../../kit/trouble.ts';
import { isOff } from '../contents/columns.ts';
import type { Entrance } from '../contents/entrances.ts';
import { type Bar, type Contents, hasRules } from '../contents/index.ts';
import { chipSize, HEADING_INDENT } from '../heading-layout.ts';
import type { Placed, PlacedRow } from '../layout.ts';
import { BAR, ENTRANCE_PITCH, GAP, TAB_WIDTH } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { fitting, type MapDrawing, selecting } from './shared.ts';

export function addBars(map: MapDrawing, row: PlacedRow): void {
  for (const bar of row.bars) {
    for (const [i, entrance] of bar.entrances.entries()) addEntrance(map.sheet, entrance, entranceArea(row, bar, i));
    addBar(map, row, bar);
  }
}

const isLine = ({ layout }: MapDrawing): boolean => layout.isThin && layout.hasGutter;

/** The height at which drops leave a bar. */
export const barEdge = (map: MapDrawing, bar: Rect): number => (isLine(map) ? bar.y + BAR.line : bottom(bar));

export const entranceId = ({ key, service }: Entrance): string => `entrance/${key}/${service}`;

export function entranceArea({ heading }: PlacedRow, { area, entrances }: Placed<Bar>, index: number): Rect {
  const { kind = '', words = '', problem } = entrances[index] ?? {};
  const width = Math.min(heading.width, chipSize({ kind, name: problem ?? words }).width + GAP);
  return rect(area.x, area.y - (entrances.length - index) * ENTRANCE_PITCH, width, ENTRANCE_PITCH - 5);
}

function addEntrance(sheet: Sheet, entrance: Entrance, area: Rect): void {
  const { key, kind, words, problem } = entrance;
  const isBroken = problem !== undefined;
  const label = [key === entrance.service ? kind : `${kind} ${splitKey(key).name}`, words, problem ?? entrance.health]
    .filter(Boolean)
    .join(', ');
  const drawing = [
    box(rect(area.x + 24, bottom(area), 9, 5), { radius: 0, fill: SOFT }),
    box(area, { radius: 7, fill: isBroken ? BAD_SURFACE : SURFACE, stroke: isBroken ? BAD : SOFT, strokeWidth: 1.5 }),
    named(point(area.x + HEADING_INDENT, centre(area).y), kind, problem ?? words, {
      colour: isBroken ? BAD : INK,
      width: area.width - 22,
      size: SMALL,
      align: 'start',
    }),
    isBroken && cross(point(right(area), centre(area).y), 10),
  ];
  sheet.add(entranceId(entrance), drawing, {
    area,
    label,
    tooltip: label,
    glides: true,
    selects: selecting(key),
    aliases: kind === SHARED.balancer.title ? ['cloud/balancer'] : [],
    opens: `idea/${key === entrance.service ? 'entrances' : 'routes'}/${key}`,
  });
}

function addBar(map: MapDrawing, row: PlacedRow, { id, key, service, isOpen, area: whole }: Placed<Bar>): void {
  const { sheet, contents, layout } = map;
  const { state } = sheet;
  const failure = contents.failures.get(key);
  const { ready, all } = countEndpoints(state, key);
  const isEmpty = ready === 0 && !service.spec.externalName && !isStarting(sheet, row.apps[0]);
  const isBad = !contents.isPlain && (failure !== undefined || isEmpty);
  const isNamed = contents.roles.concerns(key);
  const paint = {
    ...servicePaint(sheet, key, isOpen ? 42 : 16),
    ...(isNamed && { stroke: BRAND, strokeWidth: 3 }),
    ...(isBad && { fill: BAD_SURFACE, stroke: BAD }),
    radius: 17,
    isDashed: !hasRules(service),
  };
  const isWhole = row.type === 'service' || (isOpen && !isLine(map));
  const area = isWhole ? whole : { ...whole, width: row.heading.hasTab ? TAB_WIDTH : row.heading.width };
  const span = isWhole ? whole : rect(whole.x + 14, whole.y, whole.width - 14, BAR.line);
  // A Service is only the rules on each node, so it does nothing on one that is off.
  const veils = layout.columns
    .filter(({ nodes }) => nodes.every((node) => isOff(state, node)))
    .map((column) =>
      box(rect(column.area.x, span.y - 2, column.area.width + 1, span.height + 3), {
        radius: 0,
        fill: mix(BAD_SURFACE, 78, 'transparent'),
      }),
    );
  if (isOpen && !isWhole) sheet.add(`line/${id}`, [box(span, paint), veils], { layer: 'card', glides: true });

  const start = point(area.x + HEADING_INDENT, centre(area).y);
  const end = right(area) - (row.heading.onBar?.width ?? 0);
  const width = end - area.x - 2 * HEADING_INDENT - (failure ? 24 : 0);
  const isSpacious = isWhole && layout.hasGutter;
  const status = failure ?? endpointsText(state, service);
  const address =
    service.spec.clusterIP === 'None' ? SHARED.lists.headless : contents.layers.has('rules') && service.spec.clusterIP;
  const nameWidth = widestOf([`Service ${service.metadata.name}`]) + (contents.isCompact ? GAP : 0);
  const left = width - (isSpacious ? row.heading.width : nameWidth) - GAP;
  const briefest =
    (failure && (ready > 0 || !contents.isCompact)) || service.spec.externalName
      ? []
      : [SHARED.summary.ready(ready, all), SHARED.summary.of(ready, all)];
  // In a figure, the workload's badge on the bar already counts the pods.
  const isCounted = contents.isCompact && row.heading.onBar !== undefined;
  const shorter = isCounted ? [all === 0 ? SHARED.lists.noEndpoints : '', ''] : briefest;
  // Among many rows, the drops say enough while all is well.
  const isQuiet = row.heading.onBar
    ? !isBad
    : layout.isThin && isOpen && !failure && !address && ready > 0 && ready === all;
  const words =
    isQuiet || contents.isPlain || row.heading.hasTab
      ? ''
      : fitting(
          left,
          [address, status].filter(Boolean).join(' · '),
          (ready === all && !isBad && address) || status,
          status,
          ...shorter,
        );
  const taken = isSpacious ? left : Math.min(widestOf([words]), Math.max(left, width / 2));
  const drawing = [
    box(area, paint),
    area.width === whole.width && veils,
    row.heading.hasTab
      ? text(centre(area), 'svc', { width: TAB_WIDTH })
      : named(start, 'Service', service.metadata.name, {
          width: width - taken - GAP,
          size: layout.isThin ? SMALL : 20,
          align: 'start',
          kindColour: INK,
        }),
    text(shifted(start, isSpacious ? width - left : width), words, {
      width: taken,
      colour: isBad ? BAD : INK,
      isBold: isBad,
      align: isSpacious ? 'start' : 'end',
    }),
    failure !== undefined && cross(point(end - 16, start.y), 11),
  ];
  const spoken = contents.isPlain
    ? `Service ${service.metadata.name}`
    : serviceLabel(state, service, contents.failures);
  const label = id === key ? spoken : TEXT.service.continued(spoken);
  sheet.add(id, drawing, {
    area,
    // Beads pass behind a name, and along the edge of a whole bar.
    aliases: ['lists/services'],
    layer: isWhole && !contents.isPlain ? 'card' : 'item',
    glides: true,
    label,
    tooltip: label,
    selects: selecting(key),
    opens: `idea/request/${key}`,
    isActive: isNamed,
  });
}

function endpointsText(state: ClusterState, service: Service): string {
  if (service.spec.externalName) return `→ ${service.spec.externalName}`;
  const { ready, all } = countEndpoints(state, keyIn(service));
  return all === 0 ? SHARED.lists.noEndpoints : SHARED.lists.endpoints(ready, all);
}

export function serviceLabel(state: ClusterState, service: Service, failures: Contents['failures']): string {
  const { name, namespace = '' } = service.metadata;
  const address = service.spec.clusterIP === 'None' ? SHARED.lists.headless : service.spec.clusterIP;
  return [
    SHARED.named('Service', name, namespace),
    address,
    endpointsText(state, service),
    failures.get(keyIn(service)),
  ]
    .filter(Boolean)
    .join(', ');
}
