/** The records of a row's pods. A pod that has no node is nothing but its record. */

import { keyIn } from '../../../model/objects/keys.ts';
import { type Rect, rect } from '../../kit/geometry.ts';
import { podLabel } from '../../kit/status.ts';
import { titleOf } from '../contents/notes.ts';
import { countOf, type ShownPod } from '../contents/pod-looks.ts';
import { type ApiRecord, podRecords } from '../contents/records.ts';
import type { PlacedRow } from '../layout/rows.ts';
import { GAP, RECORD } from '../measures.ts';
import { SHARED } from '../text.ts';
import { addRecords } from './records.ts';
import { type MapDrawing, selecting } from './shared.ts';

export function addPodRecords(
  map: MapDrawing,
  row: PlacedRow,
  pods: PlacedRow['shown'],
  room: Rect,
  align: 'start' | 'end',
): number {
  const { sheet, contents } = map;
  const byKey = new Map(pods.map((pod) => [pod.key, pod]));
  const optionsOf = ({ keys, words }: ApiRecord) => {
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
  const place = ({ node }: ShownPod): number =>
    node === undefined ? Number.MAX_SAFE_INTEGER : contents.nodes.indexOf(node);
  const inOrder = pods.toSorted((one, other) => place(one) - place(other));
  const listings = podRecords(row.id, inOrder, ({ key }) => contents.roles.concerns(key));
  return addRecords(map, listings, room, { stepsBack: row.stepsBack, align, optionsOf });
}

/** Without headings, pods that have no node wait in the API server, or else at the end of their row. */
export function addWaiting(map: MapDrawing, row: PlacedRow): void {
  const { layout } = map;
  const pods = row.shown.filter(({ node }) => node === undefined);
  if (pods.length === 0) return;
  const header = layout.side === 'plane' ? layout.plane?.header : undefined;
  const room = header
    ? rect(header.x, row.cells.y + 2, header.width, RECORD)
    : rect(row.cells.x + GAP, row.area.y + 2, row.cells.width - 2 * GAP, RECORD);
  addPodRecords(map, row, pods, room, header ? 'start' : 'end');
}
