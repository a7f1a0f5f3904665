/** The map in a figure: whole, without scrolling, and with only what the author has put into the cluster. */

import type { ClusterState } from '../../../model/protocol/cluster-state.ts';
import type { Focus } from '../../kit/focus.ts';
import type { Scene } from '../../kit/scene.ts';
import { sceneOf } from '../../kit/sheet/frame.ts';
import { line } from '../../kit/sheet/marks.ts';
import { withApps } from '../../kit/sheet/shared-prefix.ts';
import { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL } from '../../kit/sheet/type.ts';
import { statusOf } from '../contents/notes.ts';
import { drawMap } from '../draw.ts';
import { addChip } from '../drawing/chips.ts';
import { controlWires } from '../drawing/control-wires.ts';
import { columnLabel, headNotes } from '../drawing/nodes.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import { chipSize } from '../heading-layout.ts';
import { flow } from '../measures.ts';
import { compactContents, versionsIn } from './contents.ts';
import { type CompactLayout, compactColumns, compactLayout, type Spacing } from './layout.ts';
import type { CompactOptions } from './options.ts';
import { addReading, addRemark } from './remarks.ts';
import { Reserve } from './reserve.ts';

export interface CompactMap {
  readonly scene: Scene;
  readonly drawing: MapDrawing;
  /** What this frame and the earlier ones need. The height is in pixels. */
  readonly needs: Pick<CompactOptions, 'nodeLines' | 'versions' | 'reserved'> & { readonly height: number };
  /** It changes with the cluster, and not with each request. */
  readonly gist: string;
}

/** In pixels. The wide one is still 14 where the player has shrunk it most. */
const TYPE = { wide: 15.5, narrow: 14.01 };
const CELLS = { least: 46, ofMany: 100, usual: 122, alone: 148, most: 168 };

/** Without a height, it is as high as this frame needs. It is higher than asked if even its lowest rows do not fit. */
export function compactMap(
  state: ClusterState,
  focus: Focus,
  paper: { readonly width: number; readonly height?: number },
  options: CompactOptions,
): CompactMap {
  const isNarrow = paper.width < 500;
  const choices = isNarrow || focus.guided?.touch.length ? { names: 'short', ...focus.choices } : focus.choices;
  const scale = (isNarrow ? TYPE.narrow : TYPE.wide) / SMALL;
  const sheet = new Sheet(state, { ...focus, choices, isLive: true }, true);
  sheet.width = Math.floor(paper.width / scale);
  const contents = compactContents(sheet, options);
  const shown = compactColumns(sheet, contents);
  const lines = shown.map((column) => headNotes({ sheet, contents }, column, undefined).length);
  // A second line says what the API believes of a broken node. The scheduler's verdicts need one line.
  const most = state.faults.length > 0 || options.nodeNotes?.size ? 2 : 1;
  const nodeLines = Math.max(
    options.nodeLines,
    Number(contents.layers.has('capacity')),
    Math.min(most, Math.max(...lines)),
  );
  const reserve = new Reserve(options.reserved);
  const layoutFor = compactLayout(sheet, contents, shown, { ...options, nodeLines }, reserve);
  const length = reserve.keep('rows', contents.rows.length);
  const cells = length <= 1 && !contents.plane ? CELLS.alone : length > 3 ? CELLS.ofMany : CELLS.usual;
  const natural = layoutFor({ cells, spare: 0 });
  const height = natural.shelf.y + reserve.keep('below', natural.height - natural.shelf.y);
  const mostCells = options.keepsSize ? cells : CELLS.most;
  const layout = paper.height === undefined ? natural : fitted(layoutFor, Math.floor(paper.height / scale), mostCells);
  sheet.height = layout.height;
  const map = { sheet, contents, layout };
  withApps(
    () => sheet.apps,
    () => draw(map, layout),
  );
  const room = { width: paper.width, height: paper.height ?? 0 };
  return {
    scene: { ...sceneOf(sheet, { speed: 'story', examples: [] }, room, 0, scale), order: contents.order },
    drawing: map,
    needs: {
      height: Math.ceil(height * scale),
      nodeLines,
      reserved: reserve.most,
      versions: versionsIn(contents, options.versions),
    },
    gist: gistOf(map, layout),
  };
}

function fitted(layoutFor: (spacing: Spacing) => CompactLayout, height: number, mostCells: number): CompactLayout {
  const lowest = layoutFor({ cells: CELLS.least, spare: 0 }).height;
  const rows = layoutFor({ cells: CELLS.least + 1, spare: 0 }).height - lowest;
  const free = Math.max(0, height - lowest);
  const more = Math.min(mostCells - CELLS.least, Math.floor(free / Math.max(1, rows)));
  return layoutFor({ cells: CELLS.least + more, spare: free - more * rows });
}

function draw(map: MapDrawing, { plane, shelf, remarks, readings }: CompactLayout): void {
  const { sheet, contents } = map;
  // Nobody could unfold the shelf, so all of it is drawn.
  drawMap({ ...map, contents: { ...contents, shelf: [] } });
  for (const chip of flow(contents.shelf, shelf, chipSize)) addChip(map, chip.key, chip, chip.area);
  for (const remark of remarks) addRemark(sheet, remark);
  for (const reading of readings) addReading(sheet, reading);
  // A film draws its requests below the wires, and they have to be seen in the users' pipe.
  for (const wire of sheet.wires.splice(0)) {
    if (wire.from !== 'users') sheet.wires.push(wire);
    else sheet.lines(`pipe/${wire.id}`, line(wire.points, { stroke: wire.colour, strokeWidth: wire.width }));
  }
  if (plane) sheet.wires.push(...controlWires(map, plane));
}

function gistOf({ sheet: { state }, contents }: MapDrawing, { columns, alerts, remarks }: CompactLayout): string {
  return JSON.stringify([
    columns.map((column) => columnLabel(state, contents, column)),
    alerts.map(({ id }) => id),
    remarks.map(({ words }) => words),
    contents.shelf.map(({ key }) => key),
    contents.plane?.controllers.map(({ mode }) => mode),
    contents.rows.map((row) => [
      row.id,
      statusOf(state, row).words,
      row.chips.map(({ key, isBad }) => [key, isBad]),
      row.bars.map(({ id, entrances }) => [id, entrances]),
      row.shown.map(({ key, pod, tile, isEndpoint }) => [key, pod.spec.nodeName, tile.state, isEndpoint]),
    ]),
  ]);
}
