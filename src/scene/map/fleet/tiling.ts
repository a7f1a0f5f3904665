/** The zones as columns of the map, with their tiles below the rows. */

import type { App } from '../../kit/apps.ts';
import type { Evictions } from '../../kit/evictions.ts';
import { bottom, type Rect, rect } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { Column } from '../contents/columns.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import type { Layout } from '../layout/index.ts';
import { endOf, GAP } from '../measures.ts';
import type { Zone } from '../tiles/census.ts';
import type { TileLimits } from '../tiles/grid.ts';
import { addTiles } from '../tiles/index.ts';
import type { Tiling } from '../tiling.ts';
import { addChart, LEAST_CHART, MOST_CHART } from './chart.ts';
import { addLegend, legendHeight } from './legend.ts';
import { addLens, chosenNode } from './lens.ts';
import { styleOf } from './style.ts';
import { WORDS } from './text.ts';
import { addZone, zoneId, zoneName } from './zone.ts';

export interface Fleet {
  readonly zones: readonly Zone[];
  readonly evictions: Evictions;
  /** The node that is open. */
  readonly lens: string | undefined;
  /** The app whose pods alone fill the tiles. */
  readonly app: App | undefined;
  readonly showsSystem: boolean;
}

export const LEAST_ZONE = 150;
const SQUEEZED_ZONE = 114;
const LENS = 216;
/** The tiles get up to so much of the sheet's height, and less for each row. */
const SHARE = { most: 0.46, perRow: 0.04, least: 0.24 };
const LARGEST_PITCH = 132;

export class FleetTiling implements Tiling {
  readonly #sheet: Sheet;
  readonly #fleet: Fleet;

  constructor(sheet: Sheet, fleet: Fleet) {
    this.#sheet = sheet;
    this.#fleet = fleet;
  }

  /** In a narrow room, a node is open only while it is chosen. */
  columnsIn(width: number): Column[] {
    const { zones, lens } = this.#fleet;
    const folded = zones.map((zone) => ({
      id: zoneId(zone),
      nodes: zone.nodes.map(({ name }) => name),
      zone: zone.name || undefined,
      places: zone.nodes.length,
    }));
    const hasRoom = width >= LENS + zones.length * LEAST_ZONE;
    const isSqueezedIn = width >= LEAST_ZONE + zones.length * SQUEEZED_ZONE && chosenNode(this.#sheet) !== undefined;
    if (lens === undefined || !(hasRoom || isSqueezedIn)) return folded;
    const { zone } = this.#sheet.state.machine(lens) ?? {};
    return [{ id: `node/${lens}`, nodes: [lens], node: lens, zone, width: hasRoom ? LENS : LEAST_ZONE }, ...folded];
  }

  limitsBelow(rows: number): TileLimits {
    const share = Math.max(SHARE.least, SHARE.most - SHARE.perRow * rows);
    return { height: share * this.#sheet.height, pitch: LARGEST_PITCH };
  }

  footerHeight(hasSide: boolean): number {
    return GAP + legendHeight(this.#sheet.width) + (hasSide ? 0 : LEAST_CHART + GAP);
  }

  draw(map: MapDrawing): void {
    const { sheet, layout } = map;
    const { zones, evictions, app, showsSystem } = this.#fleet;
    const lens = layout.columns.find(({ node }) => node !== undefined);
    const folded = layout.columns.filter((column) => column !== lens);
    const folds = folded.map((column, i) => {
      const zone = zones[i] as Zone;
      return { column, zone, nodes: zone.nodes, label: WORDS.zone.tiles(zoneName(zone)) };
    });
    const style = styleOf(map, zones, app, showsSystem);
    for (const { zone, column } of folds) addZone(map, evictions, zone, column);
    addTiles(map, folds, style, lens?.node);
    if (lens) addLens(map, lens);
    const { footer } = layout;
    const legend = rect(footer.x, footer.y + GAP, footer.width, legendHeight(sheet.width));
    addLegend(map, zones, style, evictions.countdown(zones.flatMap(({ nodes }) => nodes)), legend);
    const chart = chartRoomIn(layout);
    if (chart.height >= LEAST_CHART) addChart(sheet, chart);
  }
}

/** Beside the tiles, below the rows' records or names. Without those, it stands below the legend. */
function chartRoomIn({ side, rows, grid, shelf, footer }: Layout): Rect {
  if (side === 'none') return rect(footer.x, bottom(footer) - LEAST_CHART, footer.width, LEAST_CHART);
  const height = Math.min(MOST_CHART, shelf.y - endOf(rows, grid.y) - 2 * GAP);
  return rect(shelf.room.x, shelf.y - GAP - height, shelf.room.width, height);
}
