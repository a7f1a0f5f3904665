/** A folded column shows each of its nodes as a tile, beside a few open nodes as well as in a fleet. */

import { BRAND, INK } from '../../kit/colours.ts';
import { inset } from '../../kit/geometry.ts';
import type { Colour, Tiles } from '../../kit/scene.ts';
import { SMALL } from '../../kit/sheet/type.ts';
import { columnLabel } from '../contents/node-notes.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import type { PlacedColumn } from '../layout/index.ts';
import { GAP } from '../measures.ts';
import { type CountedNode, nodeCounter } from './census.ts';
import { gridIn } from './grid.ts';
import { scaleOf, type TileStyle, tileMaker } from './tile.ts';

export interface Fold {
  readonly column: PlacedColumn;
  readonly nodes: readonly CountedNode[];
  /** The spoken name of its tiles. */
  readonly label: string;
}

/** A step that is about more nodes than this rings none: the picture would be all rings. */
const MOST_RINGS = 12;

/** The tiles of the nodes that have no room to be open. They hold the pods of the map's rows. */
export function addTilesBesideNodes(map: MapDrawing): void {
  const { sheet, contents, layout } = map;
  const columns = layout.columns.filter(({ places }) => places !== undefined);
  if (columns.length === 0) return;
  const apps = contents.rows.flatMap((row) => row.folded ?? row).flatMap((row) => row.apps);
  const showsSystem = apps.some(({ isSystem }) => isSystem);
  const count = nodeCounter(sheet, showsSystem);
  const folds = columns.map((column) => ({
    column,
    nodes: column.nodes.map((name) => count(sheet.state.machine(name) ?? { name, powered: false })),
    label: columnLabel(sheet.state, contents, column),
  }));
  const hasCauses = contents.parts.has('causes');
  addTiles(map, folds, { apps, scale: scaleOf(folds), across: 0, hasPlate: true, hasCauses });
}

/** The tile of the `open` node has the same outline as its column. */
export function addTiles(map: MapDrawing, folds: readonly Fold[], style: TileStyle, open?: string): void {
  const { sheet, layout } = map;
  const { y, height, pitch: largest, places } = layout.tiles;
  const ringOf = ringMaker(map, folds, open);
  for (const { column, nodes, label } of folds) {
    const area = inset({ ...column.area, y, height }, GAP);
    const isDown = nodes.every(({ isReady }) => !isReady);
    sheet.addTiles(`tiles/${column.id}`, area, (scale): Tiles => {
      const room = { width: area.width * scale, height: area.height * scale };
      const grid = gridIn(room, places, largest * scale);
      const { pitch } = grid;
      const columns = Math.min(grid.columns, nodes.length);
      const marksOf = tileMaker(sheet, style, { pitch, type: SMALL * scale });
      return {
        x: Math.floor((room.width - columns * pitch) / 2),
        y: Math.floor(room.height - Math.ceil(nodes.length / columns) * pitch),
        pitch,
        columns,
        nodes: column.nodes,
        looks: nodes.map((node) => marksOf(node, isDown, ringOf(node))),
        label,
      };
    });
  }
}

function ringMaker(
  { sheet: { focus }, contents: { roles } }: MapDrawing,
  folds: readonly Fold[],
  open: string | undefined,
): (node: CountedNode) => Colour | undefined {
  const isTold = focus.step !== undefined || focus.points !== undefined;
  const told = isTold ? folds.flatMap(({ nodes }) => nodes.filter(({ name }) => roles.concerns(`node/${name}`))) : [];
  return (node) => {
    if (node.name === open) return INK;
    return told.length <= MOST_RINGS && told.includes(node) ? BRAND : undefined;
  };
}
