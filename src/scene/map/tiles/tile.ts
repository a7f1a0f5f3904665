/** How a node looks as a tile: filled from below with its pods, or with a shape for each where there is room. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { type App, byAge } from '../../kit/apps.ts';
import { BAD, BAD_SURFACE, INK, LINE, mix, ON_APP, ON_BRAND, pale, SURFACE, WARN, WIRE } from '../../kit/colours.ts';
import { type Item, type PodStyle, text } from '../../kit/drawing/row.ts';
import { Evictions } from '../../kit/evictions.ts';
import { bottom, clamp, inset, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Colour, Mark, RectMark } from '../../kit/scene.ts';
import { DEAD_BAR, FOLDED_BAR } from '../../kit/sheet/colours.ts';
import { line } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { AMBER } from '../drawing/shapes.ts';
import type { CountedNode } from './census.ts';

/** All that decides how a tile is drawn. */
export interface Look {
  /** From the bottom: a colour, and its share of the tile's height. */
  readonly layers?: readonly (readonly [colour: Colour, share: number, outline?: Colour])[];
  readonly pods?: readonly PodStyle[];
  /** How many pods fit side by side. */
  readonly across?: number;
  readonly hasPlate?: boolean | undefined;
  readonly isOff?: boolean;
  readonly isStarting?: boolean;
  readonly isTainted?: boolean;
  /** The time until its pods are evicted. */
  readonly countdown?: Item;
  /** Users' requests enter the cluster at this node. */
  readonly isEntry?: boolean;
  readonly outline?: Colour | undefined;
  readonly ring?: Colour | undefined;
}

export const OFF_PODS = mix(WIRE, 55);
const OFF = { fill: mix(BAD, 12, BAD_SURFACE), stroke: mix(BAD, 55) };
const ON = { fill: SURFACE, stroke: LINE };
const ON_PLATE = { fill: SURFACE, stroke: mix(WIRE, 70) };
export const UNREADY_PODS = WIRE;
/** An app's light fill would not stand out in a layer that is a few pixels high. */
export const deep = (colour: Colour): Colour => mix(colour, 86, ON_APP);
/** Pods of an old version are pale, as everywhere. On a tile that would not show without an outline. */
export const oldOutline = (colour: Colour): Colour => mix(colour, 65, WIRE);

const SCALES = [1, 2, 4, 6, 9, 12, 16, 25, 32, 48, 64, 80, 110];

/** The scale changes in steps, so that one more pod seldom changes all tiles. */
export const scaleFrom = (pods: number): number => SCALES.find((scale) => scale >= pods) ?? pods;

/** Zones, or folded columns. */
type Folds = readonly { readonly nodes: readonly CountedNode[] }[];

/**
 * The number of pods that fills a tile. All tiles have the same, so that they can be compared. It has room for the
 * pods of a zone that fails, so the others do not look emptier when they take them over.
 */
export function scaleOf(zones: Folds): number {
  let most = 0;
  for (const { nodes } of zones) for (const { total } of nodes) most = Math.max(most, total);
  const all = zones.flatMap(({ nodes }) => nodes);
  const others = all.length - Math.max(...zones.map(({ nodes }) => nodes.length));
  const pods = all.reduce((sum, { total }) => sum + total, 0);
  // With two zones that would leave every tile half empty.
  if (zones.length > 2 && pods > all.length) most = Math.max(most, Math.ceil((1.05 * pods) / others));
  return scaleFrom(most);
}

const gapOf = (pitch: number): number => (pitch >= 40 ? 6 : pitch >= 15 ? 3 : 2);

/** With more nodes than this, single pods would be a pattern in which nothing stands out. */
const FEW_NODES = 30;

/** The least room for a pod in a tile, and the tile's margins, in the units of a sheet. */
const POD_PITCH = 16;
const MARGINS = 15;

/** How many pods stand side by side in a tile of so many units; 0 where they are not drawn one by one. */
export function podsAcross(folds: Folds, pitch: number, scale: number): number {
  const count = folds.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const across = Math.max(2, Math.ceil(Math.sqrt(scale)));
  return count <= FEW_NODES && (pitch - MARGINS) / across >= POD_PITCH ? across : 0;
}

/** The pods of these apps on a node, oldest first. */
const shownPods = ({ apps }: Sheet, shown: ReadonlyMap<string, unknown>, { pods }: CountedNode): Pod[] =>
  pods.filter((pod) => shown.has(apps.ofPod(pod)?.key ?? '')).sort(byAge);

/** What all tiles have in common. */
export interface TileStyle {
  /** The apps whose pods fill them. */
  readonly apps: readonly App[];
  readonly scale: number;
  readonly across: number;
  /** Where no legend says that a tile is a node, it stands on a plate as the open nodes do. */
  readonly hasPlate?: boolean;
  /** Without this, a tile tells only whether its node has power, as an open node does in a challenge. */
  readonly hasCauses: boolean;
  /** The node that is marked as the users' entrance. */
  readonly entry?: string | undefined;
}

/** In pixels, because the stage paints the tiles on a canvas. */
interface TileSizes {
  readonly pitch: number;
  /** The size of the map's smallest type. */
  readonly type: number;
}

function outlineOf({ isOn, isReady, isBroken, isCordoned }: CountedNode, isZoneDown: boolean): Colour | undefined {
  // That a whole zone is not ready is said once, on its frame.
  if (isOn && !isZoneDown && (!isReady || isBroken)) return BAD;
  return isCordoned ? WARN : undefined;
}

/** A smaller tile has no room for text. */
const COUNTDOWN_PITCH = 46;

/** Gives each node its marks. */
export function tileMaker(
  sheet: Sheet,
  { apps: drawn, scale, across, hasPlate, hasCauses, entry }: TileStyle,
  { pitch, type }: TileSizes,
): (node: CountedNode, isZoneDown: boolean, ring?: Colour) => readonly Mark[] {
  const { state, apps } = sheet;
  const evictions = hasCauses && pitch >= COUNTDOWN_PITCH ? new Evictions(state) : undefined;
  const colours = [...new Set(drawn.map(({ colour }) => colour))];
  const places = new Map(drawn.map(({ key, colour }) => [key, 2 * colours.indexOf(colour)]));
  const palette = [...colours.flatMap((colour) => [deep(colour), pale(colour)]), UNREADY_PODS, BAD];
  const outlines = colours.flatMap((colour) => [undefined, oldOutline(colour)]);
  const cache = cacheFor(`${pitch} ${type} ${scale} ${across} ${hasPlate} ${hasCauses} ${colours} ${[...places]}`);
  const counts = new Uint16Array(palette.length);
  const add = (place: number, count: number): void => {
    counts[place] = (counts[place] ?? 0) + count;
  };
  const marksOf = (node: CountedNode, isZoneDown: boolean, ring?: Colour): readonly Mark[] => {
    const { isOn, shares } = node;
    const isTainted = hasCauses && node.isTainted;
    const outline = hasCauses ? outlineOf(node, isZoneDown) : undefined;
    const isEntry = node.name === entry;
    let isStarting = false;
    counts.fill(0);
    for (const { app, isOld, counts: own } of shares) {
      const place = places.get(app);
      if (place === undefined) continue;
      add(place + Number(isOld), own.ready + own.starting);
      add(palette.length - 2, own.unready);
      add(palette.length - 1, own.failing);
      isStarting ||= isOn && own.starting > 0;
    }
    const pods =
      across === 0
        ? undefined
        : shownPods(sheet, places, node)
            .slice(0, across ** 2)
            .map((pod) => apps.styleOf(pod));
    const countdown = evictions?.countdown([node]);
    const key = `${pods ? JSON.stringify(pods) : counts.join()}${+isOn}${+isTainted}${+isStarting}${+isEntry}${outline}${ring}${countdown}`;
    let marks = cache.byLook.get(key);
    if (marks === undefined) {
      const all = counts.reduce((sum, count) => sum + count);
      const layers = isOn
        ? palette.map((colour, i) => [colour, (counts[i] ?? 0) / scale, outlines[i]] as const)
        : [[OFF_PODS, all / scale] as const];
      const content = pods ? { pods, across } : { layers, isStarting, hasPlate };
      const clock = countdown === undefined ? undefined : text(countdown, { size: type, colour: WARN, isBold: true });
      marks = tileMarks({ ...content, isOff: !isOn, isTainted, countdown: clock, isEntry, outline, ring }, pitch);
      cache.byLook.set(key, marks);
    }
    return marks;
  };
  return (node, isZoneDown, ring) => {
    // A pod's own shape also depends on what its kubelet reports, and a countdown on the time.
    if (ring !== undefined || across > 0 || evictions !== undefined || node.name === entry)
      return marksOf(node, isZoneDown, ring);
    const known = cache.byNode[isZoneDown ? 1 : 0];
    if (!known.has(node)) known.set(node, marksOf(node, isZoneDown));
    return known.get(node) ?? [];
  };
}

type ByNode = WeakMap<CountedNode, readonly Mark[]>;

/** The stage paints a tile again only when it gets another array of marks. */
interface Cache {
  readonly style: string;
  readonly byLook: Map<string, readonly Mark[]>;
  /** In a zone that is up, and in one that is down. */
  readonly byNode: readonly [ByNode, ByNode];
}

const MOST_LOOKS = 5_000;
let lastCache: Cache | undefined;

function cacheFor(style: string): Cache {
  if (lastCache?.style !== style) lastCache = { style, byLook: new Map(), byNode: [new WeakMap(), new WeakMap()] };
  if (lastCache.byLook.size > MOST_LOOKS) lastCache.byLook.clear();
  return lastCache;
}

const PLATE_SHARE = 0.28;

/** The marks of a tile in a cell of this size. */
export function tileMarks(look: Look, pitch: number, cell: Point = { x: 0, y: 0 }): Mark[] {
  const { layers = [], pods, across = 1, isOff, isStarting, isTainted, countdown, isEntry, outline, ring } = look;
  const margin = gapOf(pitch) / 2;
  const size = pitch - 2 * margin;
  const tile = rect(cell.x + Math.floor(margin), cell.y + Math.floor(margin), size, size);
  const radius = Math.min(8, Math.round(size / 6));
  const square = (by: number): RectMark => ({ type: 'rect', ...inset(tile, by), radius: Math.max(0, radius - by) });
  const plate = look.hasPlate ? Math.round(PLATE_SHARE * size) : 0;
  const on = look.hasPlate ? ON_PLATE : ON;
  const marks: Mark[] = [{ ...square(0.5), ...(isOff ? OFF : on) }, ...layerMarks(layers, tile, radius, plate)];
  if (plate > 0) marks.push(plateMark(tile, radius, plate, isOff ? DEAD_BAR : FOLDED_BAR));
  const each = (size - 6) / across;
  for (const [i, style] of (pods ?? []).entries()) {
    const x = tile.x + 4 + (i % across) * each;
    const y = tile.y + 4 + Math.floor(i / across) * each;
    marks.push({ type: 'pod', x, y, size: each - 2, ...style });
  }
  if (isStarting) {
    const side = clamp(size * 0.36, 4, 9);
    marks.push({ ...square((size - side) / 2), radius: side / 2, fill: ON_APP, stroke: ON_BRAND, strokeWidth: 1 });
  }
  if (isTainted) {
    const side = Math.min(18, size * 0.62);
    const end = right(tile);
    const corner = `L${end - radius} ${tile.y} Q${end} ${tile.y} ${end} ${tile.y + radius}`;
    marks.push({ type: 'path', d: `M${end - side} ${tile.y} ${corner} L${end} ${tile.y + side} Z`, fill: AMBER });
  }
  if (countdown !== undefined && countdown.width + 4 <= size) {
    const chip = rect(
      tile.x + Math.round((size - countdown.width) / 2) - 2,
      bottom(tile) - 21,
      countdown.width + 4,
      19,
    );
    marks.push({ type: 'rect', ...chip, radius: 5, fill: SURFACE }, ...countdown.draw(chip.x + 2, chip.y + 9.5));
  }
  if (isEntry) {
    const side = Math.min(14, size * 0.6);
    const x = tile.x + size / 2;
    const corners = [point(x - 0.7 * side, tile.y), point(x + 0.7 * side, tile.y), point(x, tile.y + side)];
    marks.push(line(corners, { radius: 0, fill: INK }));
  }
  if (outline) marks.push({ ...square(0.75), stroke: outline, strokeWidth: 1.5, isDashed: outline === WARN });
  if (ring) marks.push({ ...square(1 - Math.min(Math.floor(margin), 2)), stroke: ring, strokeWidth: 2 });
  return marks;
}

function plateMark(tile: Rect, radius: number, height: number, fill: Colour): Mark {
  return { type: 'rect', ...tile, y: bottom(tile) - height, height, radius: Math.min(radius, height / 2), fill };
}

/**
 * Each layer reaches down to the bottom, behind the `plate`, so the highest comes first. A single pod is at least a
 * pixel high.
 */
function layerMarks(layers: NonNullable<Look['layers']>, tile: Rect, radius: number, plate: number): Mark[] {
  let height = plate;
  const marks = layers.flatMap(([fill, share, stroke]): Mark[] => {
    if (share === 0) return [];
    height = Math.min(tile.height, height + Math.max(share * (tile.height - plate), 1));
    const area = inset(rect(tile.x, bottom(tile) - height, tile.width, height), stroke === undefined ? 0 : 0.5);
    return [{ type: 'rect', ...area, radius: Math.min(radius, area.height / 2), fill, stroke }];
  });
  return marks.reverse();
}
