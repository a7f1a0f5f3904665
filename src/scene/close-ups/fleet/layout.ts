/** Where the zones, their tiles and the cards below them stand in the frame of the worker nodes. */
import { bottom, clamp, columns, type Rect, rect } from '../../kit/geometry.ts';

export interface FleetLayout {
  readonly zones: readonly Rect[];
  readonly isOneRow: boolean;
  readonly pitch: number;
  /** Tiles in a row, and where they begin in their zone. */
  readonly columns: number;
  readonly tilesX: number;
  readonly lens: Rect;
  readonly legend: Rect;
  readonly chart: Rect | undefined;
}

export const FRAME_HEADING = 34;
export const ZONE_HEADING = 50;
export const GAP = 10;
const PAD = 10;
const ZONE_PAD = 8;
const NARROWEST_ZONE = 170;
const SMALLEST_PITCH = 8;
const LARGEST_PITCH = 132;
/** Lower than this, the cards say less. They are that low only where the tiles would otherwise have too little room. */
export const WHOLE_CARDS = 108;
const LOWEST_CARDS = 76;
const USUAL_CARDS = 148;
const HIGHEST_CARDS = 184;
const SPARE_FOR_WHOLE_CARDS = 56;
const PHONE_TILES_HEIGHT = 220;
/** From these widths on, two and three cards stand side by side. */
const TWO_CARDS = 480;
const THREE_CARDS = 700;

function zoneGrid(zones: number, width: number): { across: number; rows: number; inner: number } {
  const room = width - 2 * PAD;
  const rows = Math.ceil(zones / clamp(Math.floor((room + GAP) / (NARROWEST_ZONE + GAP)), 1, zones));
  const across = Math.ceil(zones / rows);
  return { across, rows, inner: Math.floor((room - GAP * (across - 1)) / across) - 2 * ZONE_PAD };
}

const tilesHeight = (nodes: number, width: number, pitch: number): number =>
  Math.ceil(nodes / Math.max(1, Math.floor(width / pitch))) * pitch;

const cardRows = (width: number): number => (width >= TWO_CARDS ? 1 : 3);

/** The height that the frame needs, for so many zones of which the largest has so many nodes. */
export function leastHeight(zones: number, nodes: number, width: number): number {
  const { rows, inner } = zoneGrid(zones, width);
  // A finger needs larger tiles, but all zones should fit on a phone's screen together.
  const isPhone = cardRows(width) > 1;
  const forFinger = clamp(Math.floor(Math.sqrt((PHONE_TILES_HEIGHT * inner) / (rows * nodes))), SMALLEST_PITCH, 28);
  const pitch = nodes <= 12 ? 40 : isPhone ? forFinger : nodes <= 100 ? 14 : SMALLEST_PITCH;
  const zone = ZONE_HEADING + tilesHeight(nodes, inner, pitch) + ZONE_PAD;
  return FRAME_HEADING + rows * (zone + GAP) + cardRows(width) * ((isPhone ? WHOLE_CARDS : LOWEST_CARDS) + GAP);
}

export function fleetLayout(count: number, nodes: number, frame: Rect): FleetLayout {
  const { across, rows, inner } = zoneGrid(count, frame.width);
  const stacked = cardRows(frame.width);
  const spare = frame.height - leastHeight(count, nodes, frame.width);
  const forBoth = frame.height - FRAME_HEADING - (rows + stacked) * GAP;
  const zoneHeight = (pitch: number): number => ZONE_HEADING + tilesHeight(nodes, inner, pitch) + ZONE_PAD;
  const more = stacked > 1 ? spare / stacked : spare - SPARE_FOR_WHOLE_CARDS;
  const wanted = more < 0 ? LOWEST_CARDS : Math.min(USUAL_CARDS, WHOLE_CARDS + Math.floor(more / 4));
  let pitch = LARGEST_PITCH;
  while (pitch > SMALLEST_PITCH && rows * zoneHeight(pitch) + stacked * wanted > forBoth) pitch--;
  // What the tiles leave over goes to the cards first.
  const cardHeight = clamp(Math.floor((forBoth - rows * zoneHeight(pitch)) / stacked), wanted, HIGHEST_CARDS);
  const height = Math.floor((forBoth - stacked * cardHeight) / rows);
  const perRow = Math.min(nodes, Math.max(1, Math.floor(inner / pitch)));
  const width = inner + 2 * ZONE_PAD;
  const zones = Array.from({ length: count }, (_, i) =>
    rect(
      frame.x + PAD + (i % across) * (width + GAP),
      frame.y + FRAME_HEADING + Math.floor(i / across) * (height + GAP),
      width,
      height,
    ),
  );
  const strip = rect(frame.x + PAD, bottom(zones.at(-1) as Rect) + GAP, across * (width + GAP) - GAP, cardHeight);
  const cards =
    stacked > 1
      ? [0, 1, 2].map((i) => ({ ...strip, y: strip.y + i * (cardHeight + GAP) }))
      : columns(strip, frame.width >= THREE_CARDS ? 3 : 2, GAP).map((one) => ({
          ...one,
          x: Math.round(one.x),
          width: Math.floor(one.width),
        }));
  const [lens, legend, chart] = cards as [Rect, Rect, Rect?];
  const tilesX = Math.floor((width - perRow * pitch) / 2);
  return { zones, isOneRow: rows === 1, pitch, columns: perRow, tilesX, lens, legend, chart };
}
