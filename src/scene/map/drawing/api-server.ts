/** The API server, with its records of the Services and the nodes. Those of the workloads are in headings.ts. */

import { shortHost } from '../../../model/machines/short-host.ts';
import { countEndpoints, endpointsOf } from '../../../model/traffic/requests.ts';
import {
  ACTING_SURFACE,
  BAD,
  BRAND,
  FAINT,
  INK,
  mix,
  OUTLINE,
  LINE as RULE,
  SOFT,
  SURFACE,
  WARN,
} from '../../kit/colours.ts';
import { bottom, centre, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { boundsOf, box, type Drawing, icon, line } from '../../kit/sheet/marks.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { replicasOf } from '../../kit/status.ts';
import { endpointsText } from '../contents/bars.ts';
import type { Note } from '../contents/notes.ts';
import { type NodeStatus, nodeRecords, nodeStatusesOf } from '../contents/records.ts';
import type { PlaneLayout } from '../layout/plane.ts';
import type { PlacedBar, PlacedRow } from '../layout/rows.ts';
import { GAP, LINE, RECORD_PITCH, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addRecords } from './records.ts';
import { addReplicas } from './replicas.ts';
import { endpointDot, hueIn } from './shapes.ts';
import { leftOf, type MapDrawing, type MapSheet, noteText, noteWidth, rightOf } from './shared.ts';
import { addSwitch } from './switches.ts';

const MOST_DOTS = 6;
const DOT_PITCH = 17;

export function addApiServer(map: MapDrawing, plane: PlaneLayout): void {
  const { sheet, contents, layout, drawn } = map;
  const { apiserver, header } = plane;
  const {
    id,
    area,
    names: [name = ''],
    says = [],
    mode,
    replicas,
    options,
  } = apiserver;
  const isAbsent = mode === 'absent';
  const colour = mode === 'down' ? BAD : isAbsent ? SOFT : BRAND;
  const acts = contents.roles.acts(id);
  const [process] = replicasOf(sheet.state, id);
  const strip = rect(right(header) - 44 * replicas.length, header.y + 3, 44 * replicas.length, header.height - 6);
  const line =
    process && replicas.length === 0
      ? addSwitch(sheet, { id, name, address: process.address }, header)
      : { ...header, width: header.width - strip.width };
  const title = text(point(header.x + 32, centre(header).y), name, {
    width: line.width - 32,
    size: 21,
    align: 'start',
    isBold: true,
    colour,
  });
  const room = right(line) - right(boundsOf(title)) - 2 * GAP;
  const own: Note = { words: says[0] ?? '', short: says[1], shortest: says[2], colour: mode === 'down' ? BAD : SOFT };
  const remark = mode === 'down' || layout.side === 'plane' ? own : (newsOfNodes(nodeStatusesOf(map.contents)) ?? own);
  if (mode === 'down') drawn.red.add(id);
  const ground = [
    acts && box(inset(area, -5), { radius: 19, fill: mix(BRAND, 22, 'transparent') }),
    box(area, {
      fill: SURFACE,
      stroke: colour,
      strokeWidth: acts ? 3.5 : 2.2,
      isSmooth: true,
      ...(isAbsent && { isDashed: true }),
    }),
    icon(point(header.x + 12, centre(header).y), 'apiserver', 24, colour),
    title,
    noteText(rightOf(line), remark, room, 'end'),
  ];
  sheet.add(id, ground, {
    ...options,
    area,
    handle: rect(0, 0, right(line) - area.x, header.height),
    layer: 'card',
    isActive: acts,
  });
  addReplicas(map, name, replicas, strip);
  if (plane.nodes === undefined) return;
  addNodeRecords(map, plane.nodes);
  for (const [i, row] of layout.rows.entries()) {
    if (i > 0 && !row.isThin) sheet.lines(`rule/${row.id}`, divider(header, row.area.y - 1));
    // A Service that leads to several rows has a pipe in each, and one record.
    if (contents.parts.has('services'))
      for (const bar of row.bars)
        if (!bar.isThin && !drawn.records.has(bar.key)) addServiceRecord(map, row, bar, header);
  }
}

const divider = ({ x, width }: Rect, y: number): Drawing =>
  line([point(x, y), point(x + width, y)], { stroke: RULE, strokeWidth: 1.2 });

/** What the API server knows of the nodes, if anything is wrong. */
function newsOfNodes(nodes: readonly NodeStatus[]): Note | undefined {
  const silent = nodes.filter(({ silence }) => silence !== undefined);
  const [longest] = silent.toSorted((one, other) => (other.silence?.seconds ?? 0) - (one.silence?.seconds ?? 0));
  if (longest?.silence !== undefined) {
    const { seconds, most, share } = longest.silence;
    const name = shortHost(longest.name);
    const isAlone = silent.length === 1;
    const words = isAlone
      ? TEXT.node.hasBeenSilent(name, seconds, most)
      : TEXT.node.areSilent(silent.length, seconds, most);
    return { words, short: `${isAlone ? name : silent.length}: ${longest.silence.words}`, colour: WARN, share };
  }
  const unready = nodes.filter(({ state }) => state === 'bad');
  if (unready[0] === undefined) return undefined;
  return { words: TEXT.node.areUnready(unready.length, shortHost(unready[0].name)), short: 'NotReady', colour: BAD };
}

function addNodeRecords(map: MapDrawing, room: Rect): void {
  const { sheet, contents } = map;
  const records = rect(room.x, bottom(room) - RECORD_PITCH - 3, room.width, RECORD_PITCH);
  const hasLine = room.height > RECORD_PITCH + LINE;
  const nodes = nodeStatusesOf(contents);
  const news = newsOfNodes(nodes);
  const title: Note = news ? { ...news, share: undefined } : { words: TEXT.node.all, colour: SOFT };
  sheet.add(
    'nodes-title',
    [divider(room, room.y + 1), hasLine && noteText(point(room.x, room.y + 20), title, room.width)],
    {
      label: news?.words,
    },
  );
  addRecords(map, nodeRecords(nodes, !hasLine), records, {
    optionsOf: ({ keys: [key = '', other] }) => ({
      aliases: ['records/nodes'],
      ...(other === undefined && { tooltip: key.replace('Node//', '') }),
    }),
  });
}

export function addServiceRecord(
  map: MapSheet,
  row: Pick<PlacedRow, 'colour' | 'stepsBack'>,
  { id, key, service, y }: Omit<PlacedBar, 'isThin'>,
  inner: Rect,
): void {
  const { sheet, contents, drawn } = map;
  const { state } = sheet;
  const area = rect(inner.x, y - 16, inner.width, 32);
  const { ready, all } = countEndpoints(state, key);
  const dots = all <= MOST_DOTS ? endpointsOf(state, key).toSorted((one, other) => (one.ip < other.ip ? -1 : 1)) : [];
  const end = right(area) - dots.length * DOT_PITCH - (dots.length > 0 ? 4 : 0);
  const isWritten = contents.roles.concerns(key) && contents.roles.writesEndpoints;
  const title = named(leftOf(area), 'Service', service.metadata.name, {
    width: Math.max(0.5 * area.width, end - area.x - 70),
    size: SMALL,
    align: 'start',
    colour: row.stepsBack ? SOFT : INK,
    kindColour: row.stepsBack ? FAINT : SOFT,
  });
  const whole = ready === all && all > 0 ? TEXT.service.endpoints(all) : endpointsText(state, service);
  const status: Note = { words: whole, short: SHARED.summary.of(ready, all), colour: isWritten ? BRAND : SOFT };
  const room = end - right(boundsOf(title)) - 2 * GAP;
  const start = end - noteWidth(status, room);
  const drawing = [
    isWritten &&
      box(rect(start - GAP, area.y, right(area) - start + 2 * GAP, area.height), {
        radius: 9,
        fill: ACTING_SURFACE,
        stroke: BRAND,
        strokeWidth: 2,
      }),
    title,
    noteText(point(end, y), status, room, 'end'),
    dots.map(({ isReady }, i) =>
      endpointDot(
        point(right(area) - (dots.length - i - 0.5) * DOT_PITCH, y),
        isReady ? { fill: hueIn(row, row.colour) } : { fill: SURFACE, stroke: OUTLINE },
      ),
    ),
  ];
  const hasRoom = start - right(boundsOf(title)) > widthOf('00') + 20;
  drawn.spots.set(key, hasRoom ? point(start - 24, y) : point(right(area) + 14, y));
  drawn.records.set(key, area);
  // Its sign on the pipe has its name for the keyboard.
  sheet.add(`record/${id}`, drawing, {
    area: inset(area, -GAP, 0),
    glides: true,
    aliases: [`endpoints/${key}`],
    tooltip: whole,
  });
}
