/** The few records in the API server: each workload's wish with its pods, the Service's endpoints, and the nodes. */

import { keyIn } from '../../../model/objects/keys.ts';
import { ACTING_SURFACE, BRAND, INK, SOFT } from '../../kit/colours.ts';
import { inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { boundsOf, box } from '../../kit/sheet/marks.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { summaryOf } from '../../kit/summaries.ts';
import type { ShownRow } from '../contents/index.ts';
import { statusOf, titleOf } from '../contents/notes.ts';
import { nodeRecords, nodeStatusesOf } from '../contents/records.ts';
import { addServiceRecord } from '../drawing/api-server.ts';
import { addPodRecords } from '../drawing/pod-records.ts';
import { addRecords } from '../drawing/records.ts';
import { leftOf, type MapSheet, noteText } from '../drawing/shared.ts';
import { GAP, RECORD_PITCH, widthOf } from '../measures.ts';
import { TEXT } from '../text.ts';
import { isApiDown } from './cast.ts';
import { MOST_WORKLOADS, type PlaneLayout } from './layout.ts';
import type { Served } from './traffic.ts';

export function addApiRecords(
  map: MapSheet,
  { workloads, service, nodes }: PlaneLayout['records'],
  rows: readonly ShownRow[],
  served: Served | undefined,
): void {
  // The last line counts the workloads that have none of their own.
  const listed = rows.length > MOST_WORKLOADS ? rows.slice(0, MOST_WORKLOADS - 1) : rows;
  const lineAt = (i: number): Rect => ({ ...workloads, y: workloads.y + i * RECORD_PITCH, height: RECORD_PITCH });
  for (const [i, row] of listed.entries()) {
    const line = lineAt(i);
    if (rows.length === 1) {
      addWish(map, row, line);
      addPodRecords(map, row, row.shown, lineAt(1), 'start');
      continue;
    }
    const pods = rect(line.x + 0.6 * line.width, line.y, 0.4 * line.width, line.height);
    addWish(map, row, { ...line, width: pods.x - line.x - GAP });
    addPodRecords(map, row, row.shown, pods, 'start');
  }
  if (listed !== rows) {
    const note = { words: TEXT.rules.more(rows.length - listed.length), colour: SOFT };
    map.sheet.add('more-workloads', noteText(leftOf(lineAt(listed.length)), note, workloads.width));
  }
  if (served) addServiceRecord(map, served.row, served.bar, { ...service, y: leftOf(service).y - 16, height: 32 });
  if (rows.length === 0) {
    const style = { width: workloads.width, lines: 2, align: 'start', colour: SOFT } as const;
    map.sheet.add('no-rows', text(leftOf(workloads), TEXT.row.none, style));
  }
  addNodeRecords(map, nodes, nodes.y === service.y ? 'end' : 'start');
}

/** Nodes that are well are only counted, and give way to those in trouble. */
function addNodeRecords(map: MapSheet, line: Rect, align: 'start' | 'end'): void {
  const all = nodeStatusesOf(map.contents);
  const troubled = all.filter(({ state }) => state !== 'good');
  const listings = troubled.length > 0 ? nodeRecords(troubled, true) : [...nodeRecords(all, false)].slice(-2);
  const width = widthOf(TEXT.node.all) + GAP;
  const room = { ...line, x: line.x + width, width: line.width - width };
  const taken = addRecords(map, listings, room, { align, optionsOf: () => ({ aliases: ['records/nodes'] }) });
  const at = point(align === 'end' ? right(line) - taken - width : line.x, leftOf(line).y);
  map.sheet.add('nodes-title', text(at, TEXT.node.all, { width, align: 'start', colour: SOFT }));
}

function addWish(map: MapSheet, row: ShownRow, line: Rect): void {
  const { sheet, contents } = map;
  const [kind, name] = titleOf(row);
  const { replicas } = summaryOf(sheet.state, row.object) ?? {};
  const { words, short = words } =
    replicas === undefined
      ? statusOf(sheet.state, row)
      : { words: TEXT.row.wants(replicas), short: TEXT.row.wantsShort(replicas) };
  const isWritten = contents.roles.isSubject(keyIn(row.object)) && contents.roles.writes;
  const width = Math.max(0.35 * line.width, line.width - widthOf(short, true) - GAP);
  const title = named(leftOf(line), kind, name, {
    width,
    size: SMALL,
    align: 'start',
    colour: isApiDown(map) ? SOFT : INK,
  });
  const x = right(boundsOf(title)) + GAP;
  const wish = noteText(point(x, leftOf(line).y), { words, short, colour: isWritten ? BRAND : SOFT }, right(line) - x);
  const frame = { radius: 9, fill: ACTING_SURFACE, stroke: BRAND, strokeWidth: 2 };
  sheet.add(row.id, [isWritten && box(inset(boundsOf([title, wish]), -5, -4), frame), title, wish], {
    area: inset(line, -5, 3),
    aliases: ['lists/workloads'],
    label: `${kind} ${name}, ${words}`.trim(),
    isActive: row.isNamed,
  });
}
