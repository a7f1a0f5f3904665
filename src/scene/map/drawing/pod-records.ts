/** The records of a row's pods, and of their ReplicaSets or Jobs. A pod that has no node is nothing but its record. */

import { keyIn } from '../../../model/objects/keys.ts';
import { bottom, type Rect, rect, right } from '../../kit/geometry.ts';
import type { BoxOptions } from '../../kit/sheet/sheet.ts';
import { podLabel } from '../../kit/status.ts';
import { summaryOf } from '../../kit/summaries.ts';
import type { ShownRow } from '../contents/index.ts';
import { titleOf } from '../contents/notes.ts';
import type { Owner } from '../contents/owners.ts';
import { countOf, type ShownPod } from '../contents/pod-looks.ts';
import { type ApiRecord, barePodRecords, ownerRecord, podCounts, podRecords } from '../contents/records.ts';
import type { Row } from '../contents/rows.ts';
import type { PlacedRow } from '../layout/rows.ts';
import { GAP, RECORD } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { ARROW, addRecord, addRecords, arrowBefore, recordWidth } from './records.ts';
import { type MapDrawing, type MapSheet, selecting } from './shared.ts';

type Records = Omit<ShownRow, 'bars' | 'chips'>;

export function addPodRecords(
  map: MapSheet,
  row: Records,
  pods: readonly ShownPod[],
  room: Rect,
  align: 'start' | 'end',
  isPlain = false,
): number {
  const matters = ({ key }: ShownPod): boolean => map.contents.roles.concerns(key);
  const inWords =
    row.type === 'bare-pods' ? barePodRecords(row.id, pods, row.apps.length === 1) : podCounts(row.id, pods);
  const listings = isPlain ? inWords : podRecords(row.id, inNodeOrder(map, pods), matters);
  return addRecords(map, listings, room, {
    stepsBack: row.stepsBack,
    align,
    isPlain,
    optionsOf: podOptions(map, row, pods),
  });
}

export function inNodeOrder({ contents }: MapSheet, pods: readonly ShownPod[]): ShownPod[] {
  const place = ({ node }: ShownPod): number =>
    node === undefined ? Number.MAX_SAFE_INTEGER : contents.nodes.indexOf(node);
  return pods.toSorted((one, other) => place(one) - place(other));
}

export function podOptions(
  { sheet, contents }: MapSheet,
  row: Records,
  pods: readonly ShownPod[],
): (record: ApiRecord) => BoxOptions {
  const byKey = new Map(pods.map((pod) => [pod.key, pod]));
  return ({ keys, words }) => {
    const own = keys.flatMap((key) => byKey.get(key) ?? []);
    const [first] = own;
    const isCounted = countOf(own) > 1;
    // A pod that has a node is chosen there.
    if (first === undefined || first.node !== undefined)
      return { tooltip: isCounted ? undefined : first?.pod.metadata.name };
    const spoken = isCounted ? SHARED.pod.counted(countOf(own), titleOf(row)[1]) : podLabel(sheet.state, first.pod);
    const word = first.word ?? words;
    const label = spoken.includes(word) ? spoken : `${spoken}, ${word}`;
    return {
      layer: 'control' as const,
      label,
      tooltip: label,
      pods: keys,
      aliases: isCounted ? ['waiting'] : [first.key, `lists/${first.key}`, 'waiting'],
      selects: selecting(isCounted ? keyIn(row.object) : first.key),
      opens: isCounted ? undefined : `idea/pod/${first.key}`,
      isActive: keys.some((key) => contents.roles.concerns(key)),
    };
  };
}

/** The width that owners take at the end of a heading, with the arrow that leads to them. */
export const ownersWidth = (owners: readonly Owner[], form: 0 | 1 | 2): number =>
  owners.reduce((sum, owner) => sum + recordWidth(ownerRecord(owner, form)) + 6, owners.length > 0 ? ARROW - 6 : 0);

/** In a row without a line for records, the owners end the heading, if they fit. Returns the width that they have taken. */
export function addOwnersAtEnd(map: MapDrawing, row: PlacedRow, owners: readonly Owner[], room: Rect): number {
  const form = ([0, 1, 2] as const).find((one) => ownersWidth(owners, one) <= room.width);
  if (form === undefined || owners.length === 0) return 0;
  const options = { stepsBack: row.stepsBack, optionsOf: (record: ApiRecord) => ownerOptions(map, row, record) };
  let x = right(room) - ownersWidth(owners, form) + ARROW;
  map.sheet.lines(`owner/${row.id}`, arrowBefore({ ...room, x }));
  for (const record of owners.map((owner) => ownerRecord(owner, form))) {
    const area = { ...room, x, width: recordWidth(record) };
    addRecord(map, { ...record, area, tagWidth: 0 }, options);
    x = right(area) + 6;
  }
  return ownersWidth(owners, form);
}

export function ownerOptions({ sheet, contents }: MapSheet, row: Row, { keys }: Pick<Owner, 'keys'>): BoxOptions {
  const [key = ''] = keys;
  const object = sheet.state.object(key);
  if (object === undefined) return { tooltip: TEXT.owner.outlived };
  const name = SHARED.named(object.kind, object.metadata.name, row.namespace);
  const label = [name, summaryOf(sheet.state, object)?.long].filter(Boolean).join(', ');
  return {
    label,
    tooltip: label,
    aliases: keys.slice(1),
    selects: selecting(key),
    opens: `idea/${object.kind === 'Job' ? 'jobs' : 'owners'}/${row.id}`,
    isActive: keys.some((one) => contents.roles.concerns(one)),
  };
}

/** Without headings, pods that have no node wait in the API server, or else at the end of their row. */
export function addWaiting(map: MapDrawing, row: PlacedRow): void {
  const { layout } = map;
  const pods = row.shown.filter(({ node }) => node === undefined);
  if (pods.length === 0) return;
  const header = layout.side === 'plane' ? layout.plane?.header : undefined;
  if (header) {
    addPodRecords(map, row, pods, rect(header.x, row.cells.y + 2, header.width, RECORD), 'start');
    return;
  }
  // The top of a row is where its pipes run.
  const fitsBelow = row === layout.rows.at(-1) && bottom(row.area) + RECORD <= bottom(layout.grid);
  const width = waitingWidth(map, row.cells.width - 2 * GAP);
  const room = rect(right(row.cells) - GAP - width, fitsBelow ? bottom(row.area) : row.area.y + 2, width, RECORD);
  addPodRecords(map, row, pods, room, 'end');
}

/** On a phone, pods that would all say only that they have no node share one record. */
export function waitingWidth({ sheet, contents }: MapSheet, room: number): number {
  if (!sheet.isNarrow || contents.parts.has('causes')) return room;
  const widths = [SHARED.pod.noNode, '00 Pending'].map((words) => recordWidth({ words }));
  return Math.min(room, Math.ceil(Math.max(...widths)) + 2);
}
