/** One node of a fleet is open, as a column of the map. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { INK } from '../../kit/colours.ts';
import { inset, rect } from '../../kit/geometry.ts';
import { box } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { addButton, type MapDrawing } from '../drawing/shared.ts';
import type { PlacedColumn } from '../layout/index.ts';
import { GAP, RECORD } from '../measures.ts';
import { WORDS } from './text.ts';

/** Of a step's objects, so many are asked for their node. */
const MOST_ASKED = 20;

const nodeOf = ({ state }: Sheet, key: string): string | undefined =>
  key.startsWith('Node//') ? splitKey(key).name : state.object<Pod>(key)?.spec?.nodeName;

const firstWorker = ({ state }: Sheet, names: readonly (string | undefined)[]): string | undefined =>
  names.find((name) => state.machine(name ?? '')?.role === 'worker');

/** The node that the reader has selected, or that a lesson points at. */
export function chosenNode(sheet: Sheet): string | undefined {
  const { selection, points = [] } = sheet.focus;
  const selected = selection?.type === 'object' ? nodeOf(sheet, selection.key) : undefined;
  return firstWorker(sheet, [selected, ...points.map((name) => name.replace(/^node\//, ''))]);
}

/** The node under the pointer, or else the chosen one, the one that the step is about, or the first. */
export function lensNode(sheet: Sheet, first: string | undefined): string | undefined {
  const { lens, step } = sheet.focus;
  const told = step?.isOfRequests ? [] : (step?.objects.slice(0, MOST_ASKED) ?? []);
  return firstWorker(sheet, [lens, chosenNode(sheet), ...told.map((key) => nodeOf(sheet, key)), first]);
}

/** The column has the same outline as its tile. */
export function addLens({ sheet, layout }: MapDrawing, { node = '', area }: PlacedColumn): void {
  sheet.lines('lens', box(inset(area, 1), { radius: 17, stroke: INK, strokeWidth: 2 }));
  const button = rect(area.x + 2 * GAP, layout.notes.y - RECORD - GAP, area.width - 4 * GAP, RECORD);
  addButton(sheet, 'lens/inside', button, WORDS.lens.inside, {
    label: WORDS.lens.insideOf(node),
    action: { do: 'open', view: `node/${node}` },
  });
}
