/** The pods in their cells, with a drop from the open Service to each ready endpoint. */

import { keyIn } from '../../../model/objects/keys.ts';
import { BAD, BRAND, INK, mix, ON_APP, SOFT } from '../../kit/colours.ts';
import { bottom, centre, clamp, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { groupBy } from '../../kit/group-by.ts';
import { MANILA } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { around, boundsOf, box, type Drawing, disc, glyph, ornament, shifted } from '../../kit/sheet/marks.ts';
import { tile } from '../../kit/sheet/pods.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { text, widestOf } from '../../kit/sheet/type.ts';
import { podLabel } from '../../kit/status.ts';
import {
  type CellStyle,
  formFor,
  ITEM_GAP,
  type Item,
  itemsOf,
  itemWidth,
  LEAST_TILE,
  totalWidth,
} from '../cell-layout.ts';
import { type LocalVolume, localVolumeOf } from '../contents/chips.ts';
import type { Bar } from '../contents/index.ts';
import { titleOf } from '../contents/notes.ts';
import type { ShownPod } from '../contents/pod-looks.ts';
import type { Row } from '../contents/rows.ts';
import type { PlacedRow } from '../layout.ts';
import { isCountedInHeading, type Layout, type Placed } from '../layout.ts';
import { LINE } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { barEdge } from './bars.ts';
import { within } from './headings.ts';
import { type MapDrawing, noteText, partOf, selecting } from './shared.ts';

/** Where a pod is drawn or counted. */
export interface PodPlace {
  readonly tile: Rect;
  readonly row: PlacedRow;
}

type Places = Map<string, PodPlace>;

/** A local volume has a caption only in a cell that is three times as wide as that. */
const VOLUME_WIDTH = { bare: 44, captioned: 104 };
const DISK = 36;
/** Below the first height captions have to stand beside their tiles. Below the second they do if the cells are wide. */
const BESIDE = { always: 96, ifWide: 150, width: 215, plainWidth: 170 };

interface Cell extends Rect {
  readonly id: string;
  readonly pods: readonly ShownPod[];
  readonly isBeside: boolean;
  /** On the plain map: how many pods the fullest cell has. */
  readonly most: number;
  readonly isFolded?: boolean;
  /** No tile is larger than this. */
  readonly largest?: number;
}

/** Returns their places by their keys. */
export function addPods(map: MapDrawing): ReadonlyMap<string, PodPlace> {
  const { sheet, contents, layout } = map;
  const places: Places = new Map();
  const columnOf = new Map(layout.columns.flatMap((column) => column.nodes.map((node) => [node, column] as const)));
  const most = contents.isPlain ? mostInOneCell(layout) : 0;
  for (const row of layout.rows) {
    const byColumn = groupBy(row.shown, ({ pod }) => columnOf.get(pod.spec.nodeName ?? ''));
    const volumes = contents.layers.has('storage')
      ? row.chips.flatMap(({ key }) => localVolumeOf(sheet.state, key) ?? [])
      : [];
    const isWide = [...byColumn].every(([column, pods]) => !column || pods.length * BESIDE.width <= column.area.width);
    const isBeside = contents.isPlain
      ? !layout.plane &&
        row.cells.height < BESIDE.ifWide &&
        layout.columns.every(({ area }) => most * BESIDE.plainWidth <= area.width)
      : row.cells.height < (isWide && !contents.isCompact ? BESIDE.ifWide : BESIDE.always);
    for (const column of isCountedInHeading(row, layout.hasGutter) ? [] : layout.columns) {
      const id = `${row.id}/${column.id}`;
      const pods = byColumn.get(column) ?? [];
      const local = volumes.filter(({ node }) => columnOf.get(node) === column);
      const cell = partOf(column.area, row.cells);
      if (contents.isCompact && !isBeside && pods.length === 1 && local.length > 0) {
        // The disk stands beside the tile, and leaves the whole width to the words below.
        addCell(map, row, { ...cell, id, pods, isBeside, most, largest: cell.width - 2 * DISK - 8 }, places);
        const square = places.get(pods[0]?.key ?? '')?.tile ?? cell;
        const width = Math.min(VOLUME_WIDTH.bare, right(cell) - right(square));
        addVolumes(sheet, id, local, { ...square, x: right(square) + 4, width });
        continue;
      }
      const hasRoom = cell.width >= 3 * VOLUME_WIDTH.captioned && cell.height > 70;
      const width = cell.width - (local.length === 0 ? 0 : hasRoom ? VOLUME_WIDTH.captioned : VOLUME_WIDTH.bare);
      const largest = row.fullest ? Math.max(LEAST_TILE, cell.width / row.fullest - ITEM_GAP) : undefined;
      if (row.folded) addCount(sheet, id, pods, cell, row.isSystem);
      else addCell(map, row, { ...cell, width, id, pods, isBeside, most, largest, isFolded: !column.node }, places);
      addVolumes(sheet, id, local, { ...cell, x: cell.x + width, width: cell.width - width });
    }
    const { area, waiting } = row.heading;
    const unbound = row.shown.filter(({ pod }) => !pod.spec.nodeName);
    if (waiting)
      addCell(
        map,
        row,
        { ...within(area, waiting), id: `${row.id}/waiting`, pods: unbound, isBeside: true, most },
        places,
      );
  }
  return places;
}

function mostInOneCell({ rows, columns }: Layout): number {
  const counts = rows.flatMap(({ shown }) =>
    columns.map(({ node }) => shown.filter(({ pod }) => pod.spec.nodeName === node).length),
  );
  return Math.max(1, ...counts);
}

function addCell(map: MapDrawing, row: PlacedRow, cell: Cell, places: Places): void {
  const { id, pods, isBeside } = cell;
  if (pods.length === 0) return;
  const { contents } = map;
  const isWaiting = !pods[0]?.pod.spec.nodeName;
  const bar = isWaiting ? undefined : row.bars.find(({ isOpen }) => isOpen);
  const hasAddresses = contents.layers.has('rules') && bar !== undefined && bar.service === contents.service;
  const { drop, ...measures } = contents.isPlain
    ? plainMeasures(map, row, cell)
    : usualMeasures(cell, bar !== undefined);
  const { size } = measures;
  const style = { ...measures, isBeside, hasAddresses, isFolded: cell.isFolded, keepsTiles: contents.isCompact };
  const items = itemsOf(pods, cell.width, style);
  const free = cell.width - totalWidth(items, style);
  const spare = clamp(free / (items.length + 1), 0, 16);
  let x = cell.x + (isWaiting ? 0 : isBeside && !contents.isPlain ? spare : (free - spare * (items.length - 1)) / 2);
  for (const [i, item] of items.entries()) {
    const width = itemWidth(item, style);
    const square = around(point(x + (isBeside ? item.size : width) / 2, cell.y + drop + size / 2), item.size);
    const own = item.pods.length === 1 ? item.pods[0].key : `pods/${id}/${i}`;
    if (bar && item.pods[0].isEndpoint) addDrop(map, bar, own, item, square);
    addItem(map, row, own, item, square, captionsOf(item, square, cell, isBeside));
    for (const { key } of item.pods) places.set(key, { tile: square, row });
    x += width + ITEM_GAP + spare;
  }
}

/** `drop` is the room above the tiles. */
type Measures = Pick<CellStyle, 'size' | 'naming' | 'hasOneLine'> & { readonly drop: number };

function usualMeasures({ height, isBeside, largest = 96 }: Cell, hasBar: boolean): Measures {
  if (height < 44) return { drop: hasBar ? 8 : 2, size: Math.max(22, height - 10), hasOneLine: true };
  const drop = hasBar ? Math.round(height * (isBeside ? 0.24 : 0.16)) : 6;
  return {
    drop,
    size: Math.min(isBeside ? 68 : clamp(largest, 24, 96), height - drop - (isBeside ? 3 : 2 * LINE + 4)),
  };
}

/** The fullest cell decides how large all pods are. */
function plainMeasures(
  { layout }: MapDrawing,
  row: PlacedRow,
  { width, height, isBeside, most, pods }: Cell,
): Measures {
  const pitchFor = (count: number): number => Math.floor((width + ITEM_GAP) / count - ITEM_GAP);
  const free = height - (layout.plane || isBeside ? 4 : 2 * LINE + (height > 170 ? 20 : 2));
  const size = clamp(
    Math.min(pitchFor(most) < LEAST_TILE ? 52 : pitchFor(most), 0.8 * free),
    LEAST_TILE,
    isBeside ? 68 : layout.plane ? 100 : 124,
  );
  const taken = isBeside ? size + 9 : 0;
  return {
    size,
    drop: Math.max(2, (free - size) * (layout.plane || isBeside ? 0.6 : 0.9)),
    naming: { form: formFor(row.shown, pitchFor(most) - taken), width: pitchFor(pods.length) - taken },
  };
}

function captionsOf({ captions }: Item, square: Rect, cell: Cell, isBeside: boolean): Drawing {
  const { x, y } = centre(square);
  const pitch = LINE - 3;
  const span = (captions.length - 1) * pitch;
  const first = isBeside
    ? point(right(square) + 9, Math.min(y - span / 2, bottom(cell) - 11 - span))
    : point(x, bottom(square) + (square.height > 96 ? 22 : 17));
  return captions.map((note, i) =>
    noteText(
      shifted(first, 0, i * pitch),
      note,
      isBeside || cell.pods.length > 1 ? widestOf([note.words]) + 1 : cell.width,
      isBeside ? 'start' : 'middle',
    ),
  );
}

function addItem(
  { sheet, contents }: MapDrawing,
  row: Row,
  id: string,
  item: Item,
  square: Rect,
  captions: Drawing,
): void {
  const { pods, size, inside } = item;
  const [{ key, pod, tile: look, word, control }] = pods;
  const isFailing = pods.some((one) => one.isFailing);
  const isNamed = pods.some((one) => contents.roles.concerns(one.key));
  const at = centre(square);
  const drawing = [
    isNamed && ornament(box(inset(square, -4), { radius: size * 0.26 + 4, stroke: BRAND, strokeWidth: 3 })),
    size < 22
      ? disc(at, size / 2, { fill: look.colour, stroke: ON_APP, strokeWidth: 2 })
      : tile(at, size, { ...look, word: inside }),
    isFailing && cross(shifted(at, size * 0.42, -size * 0.42), clamp(size * 0.22, 10, 17)),
    !contents.isPlain && captions,
  ];
  if (contents.isPlain) sheet.add(`word/${id}`, captions, { glides: true });
  const isOne = pods.length === 1;
  const spoken = isOne ? podLabel(sheet.state, pod) : SHARED.pod.counted(pods.length, titleOf(row)[1]);
  const label = word === undefined || spoken.includes(word) ? spoken : `${spoken}, ${word}`;
  sheet.add(id, drawing, {
    area: contents.isPlain ? square : boundsOf([box(square, {}), captions]),
    aliases: isOne ? [`lists/${key}`] : [`pods/${pod.spec.nodeName ?? ''}`],
    glides: true,
    label,
    tooltip: label,
    pods: pods.map((one) => one.key),
    selects: selecting(isOne ? key : keyIn(row.object)),
    opens: isOne ? `idea/pod/${key}` : undefined,
    isActive: isNamed,
    ...(isOne && size >= LEAST_TILE && control),
  });
}

function addDrop(map: MapDrawing, bar: Placed<Bar>, id: string, { pods, size }: Item, square: Rect): void {
  const top = barEdge(map, bar.area);
  const width = clamp(size / 5, 7, 14);
  const area = rect(centre(square).x - width / 2, top - 2, width, square.y - top + 4);
  const paint = pods.some(({ isFailing }) => isFailing)
    ? { fill: BAD, stroke: BAD }
    : { fill: pods[0].tile.colour, stroke: SOFT };
  map.sheet.add(`drop/${id}`, box(area, { radius: 0, strokeWidth: 1.5, ...paint }), {
    layer: 'card',
    glides: true,
    aliases: [`endpoints/${bar.key}`],
  });
}

/** The cell of a folded band. */
function addCount(sheet: Sheet, id: string, pods: readonly ShownPod[], cell: Rect, isSystem: boolean): void {
  if (pods.length === 0) return;
  const troubled = pods.filter(({ tone }) => tone === BAD).length;
  const note =
    troubled === 0
      ? {
          words: (isSystem ? TEXT.pod.ofSystem : SHARED.pods)(pods.length),
          short: isSystem ? `+${pods.length}` : undefined,
          colour: SOFT,
        }
      : {
          words: TEXT.pod.troubled(troubled, pods.length),
          short: TEXT.pod.troubledShort(troubled, pods.length),
          colour: BAD,
        };
  sheet.add(`count/${id}`, noteText(centre(cell), note, cell.width, 'middle'), {
    glides: true,
    pods: pods.map(({ key }) => key),
  });
}

function addVolumes(sheet: Sheet, id: string, volumes: readonly LocalVolume[], room: Rect): void {
  if (volumes[0] === undefined) return;
  const label = TEXT.localVolumes(volumes.length);
  const hasCaption = room.width > VOLUME_WIDTH.bare + 1;
  const at = shifted(centre(room), 0, hasCaption ? -10 : 0);
  const area = around(at, DISK);
  const drawing = [
    box(area, { radius: 7, fill: mix(MANILA, 40), stroke: SOFT, strokeWidth: 1.5 }),
    glyph(at, GLYPHS.hardDrive, 26, INK),
    hasCaption && text(shifted(at, 0, 32), TEXT.localDisk, { width: room.width, colour: SOFT }),
  ];
  sheet.add(`volumes/${id}`, drawing, { label, tooltip: label, glides: true, selects: selecting(volumes[0].key) });
}
