/** The zones as columns of the map, with their tiles below the rows. */

import type { App } from '../../kit/apps.ts';
import { BRAND, INK } from '../../kit/colours.ts';
import type { Evictions } from '../../kit/evictions.ts';
import { bottom, inset, type Rect, rect, type Size } from '../../kit/geometry.ts';
import type { Colour, Tiles } from '../../kit/scene.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL } from '../../kit/sheet/type.ts';
import type { Column } from '../contents/columns.ts';
import type { MapDrawing } from '../drawing/shared.ts';
import type { Layout } from '../layout/index.ts';
import { endOf, GAP } from '../measures.ts';
import type { Tiling } from '../tiling.ts';
import type { FleetNode, Zone } from './census.ts';
import { addChart, LEAST_CHART, MOST_CHART } from './chart.ts';
import { gridIn } from './grid.ts';
import { addLegend, legendHeight } from './legend.ts';
import { addLens, chosenNode } from './lens.ts';
import { WORDS } from './text.ts';
import { podsAcross, scaleAlone, scaleOf, type TileStyle, tileMaker } from './tile.ts';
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
/** A step that is about more nodes than this rings none: the picture would be all rings. */
const MOST_RINGS = 12;

export class FleetTiling implements Tiling {
  /** By the id of their zone's box, once the map is drawn. */
  readonly tiles = new Map<string, Tiles>();
  readonly #sheet: Sheet;
  readonly #fleet: Fleet;
  readonly #room: Size;
  readonly #rows: number;
  /** The number of nodes in the largest zone. */
  readonly #most: number;

  constructor(sheet: Sheet, fleet: Fleet, room: Size, rows: number) {
    this.#sheet = sheet;
    this.#fleet = fleet;
    this.#room = room;
    this.#rows = rows;
    this.#most = Math.max(1, ...fleet.zones.map(({ nodes }) => nodes.length));
  }

  /** Pixels for each unit of the sheet. */
  get #scale(): number {
    return Math.floor((SMALL * this.#room.width) / this.#sheet.width) / SMALL;
  }

  /** In a narrow room, a node is open only while it is chosen. */
  columnsIn(width: number): Column[] {
    const { zones, lens } = this.#fleet;
    const folded = zones.map((zone) => ({
      id: zoneId(zone),
      nodes: zone.nodes.map(({ name }) => name),
      zone: zone.name || undefined,
    }));
    const hasRoom = width >= LENS + zones.length * LEAST_ZONE;
    const isSqueezedIn = width >= LEAST_ZONE + zones.length * SQUEEZED_ZONE && chosenNode(this.#sheet) !== undefined;
    if (lens === undefined || !(hasRoom || isSqueezedIn)) return folded;
    const { zone } = this.#sheet.state.machine(lens) ?? {};
    return [{ id: `node/${lens}`, nodes: [lens], node: lens, zone, width: hasRoom ? LENS : LEAST_ZONE }, ...folded];
  }

  heightIn(width: number): number {
    const share = Math.max(SHARE.least, SHARE.most - SHARE.perRow * this.#rows);
    const room = { width: (width - 2 * GAP) * this.#scale, height: share * this.#room.height };
    return Math.ceil(gridIn(room, this.#most).height / this.#scale) + 2 * GAP + 1;
  }

  footerHeight(hasSide: boolean): number {
    return GAP + legendHeight(this.#sheet.width) + (hasSide ? 0 : LEAST_CHART + GAP);
  }

  draw(map: MapDrawing): void {
    const { sheet, layout } = map;
    const { zones, evictions } = this.#fleet;
    const lens = layout.columns.find(({ node }) => node !== undefined);
    const folded = layout.columns.filter((column) => column !== lens);
    const top = endOf(layout.rows, layout.grid.y);
    const room = inset(rect(0, top, folded[0]?.area.width ?? 0, layout.notes.y - top), GAP);
    const scale = this.#scale;
    const { pitch, columns, width, height } = gridIn(
      { width: room.width * scale, height: room.height * scale },
      this.#most,
    );
    const style = this.#styleAt(pitch);
    const marksOf = tileMaker(sheet, evictions, style);
    const ringOf = ringMaker(map, zones, lens?.node);
    const x = Math.round((room.x + room.width / 2) * scale - width / 2);
    const y = Math.round((bottom(room) - layout.grid.y) * scale - height);
    for (const [i, column] of folded.entries()) {
      const zone = zones[i] as Zone;
      const isDown = zone.nodes.every(({ isReady }) => !isReady);
      const looks = zone.nodes.map((node) => marksOf(node, isDown, ringOf(node)));
      const label = WORDS.zone.tiles(zoneName(zone));
      this.tiles.set(column.id, { x, y, pitch, columns, nodes: column.nodes, looks, label });
      addZone(map, evictions, zone, column);
    }
    if (lens) addLens(map, lens);
    const { footer } = layout;
    const legend = rect(footer.x, footer.y + GAP, footer.width, legendHeight(sheet.width));
    addLegend(map, zones, style, evictions.countdown(zones.flatMap(({ nodes }) => nodes)), legend);
    const chart = chartRoomIn(layout);
    if (chart.height >= LEAST_CHART) addChart(sheet, chart);
  }

  #styleAt(pitch: number): TileStyle {
    const { zones, app, showsSystem } = this.#fleet;
    const count = zones.reduce((sum, { nodes }) => sum + nodes.length, 0);
    const ofAll = scaleOf(zones);
    const across = podsAcross(count, pitch, ofAll);
    const alone = across === 0 ? app : undefined;
    const scale = alone ? scaleAlone(zones, alone) : ofAll;
    return { pitch, across, alone, scale, showsSystem, type: SMALL * this.#scale };
  }
}

/** Beside the tiles, below the rows' records or names. Without those, it stands below the legend. */
function chartRoomIn({ side, rows, grid, shelf, footer }: Layout): Rect {
  if (side === 'none') return rect(footer.x, bottom(footer) - LEAST_CHART, footer.width, LEAST_CHART);
  const height = Math.min(MOST_CHART, shelf.y - endOf(rows, grid.y) - 2 * GAP);
  return rect(shelf.room.x, shelf.y - GAP - height, shelf.room.width, height);
}

function ringMaker(
  { sheet: { focus }, contents: { roles } }: MapDrawing,
  zones: readonly Zone[],
  lens: string | undefined,
): (node: FleetNode) => Colour | undefined {
  const isTold = focus.step !== undefined || focus.points !== undefined;
  const told = isTold ? zones.flatMap(({ nodes }) => nodes.filter(({ name }) => roles.concerns(`node/${name}`))) : [];
  return (node) => {
    if (node.name === lens) return INK;
    return told.length <= MOST_RINGS && told.includes(node) ? BRAND : undefined;
  };
}
