import type { Column } from './contents/columns.ts';
import type { MapDrawing } from './drawing/shared.ts';
import type { TileLimits } from './tiles/grid.ts';

/**
 * What fleet/ adds to the map, without the map importing it. Every node is then folded into its zone as a tile, and an
 * open column repeats one of them.
 */
export interface Tiling {
  columnsIn(width: number): Column[];
  /** How large the tiles may be below so many rows. */
  limitsBelow(rows: number): TileLimits;
  /** The height of what stands below the plates. `hasSide` says that the rows begin beside the nodes. */
  footerHeight(hasSide: boolean): number;
  draw(map: MapDrawing): void;
}
