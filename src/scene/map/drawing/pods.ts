/** The pods on their nodes. */

import { keyIn } from '../../../model/objects/keys.ts';
import { BAD, BAD_SURFACE, BRAND, deepOf, FAINT, INK, inkOf, mix, SOFT, SURFACE, TRACK } from '../../kit/colours.ts';
import { bottom, centre, clamp, inset, point, type Rect, right } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { doing, remove } from '../../kit/sheet/acts.ts';
import { MANILA, washed } from '../../kit/sheet/colours.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { around, box, type Drawing, disc, glyph, ornament } from '../../kit/sheet/marks.ts';
import { restartCount, type Tile, tile, tileBody } from '../../kit/sheet/pods.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { TEXT as KIT } from '../../kit/sheet/text.ts';
import { text } from '../../kit/sheet/type.ts';
import { allowsAll, isRecorded } from '../../kit/staging.ts';
import { podLabel } from '../../kit/status.ts';
import { type LocalVolume, localVolumeOf } from '../contents/chips.ts';
import { restartsOf } from '../contents/crashes.ts';
import type { Contents, ShownRow } from '../contents/index.ts';
import { type Note, titleOf } from '../contents/notes.ts';
import { countOf, type ShownPod } from '../contents/pod-looks.ts';
import type { Wait } from '../contents/waits.ts';
import { type Cell, cellsOf, type Item } from '../layout/cells.ts';
import type { Layout } from '../layout/index.ts';
import type { PlacedRow } from '../layout/rows.ts';
import { TARGET } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addCaptions, fitsOnTile, saysKind, waitOn } from './captions.ts';
import { hueIn, ring } from './shapes.ts';
import { type MapDrawing, type MapSheet, noteText, type PodPlace, selecting } from './shared.ts';
import { addWall, blockingWallOf } from './walls.ts';

const DISK = 36;
/** The least size of a tile that has room for each of these. */
const LEAST = { restarts: 32, badge: 28, icon: 22 };
/** The radius of a badge that has room for a cross inside a ring. */
const LEAST_FOR_BOTH = 10;

const volumesOf = (sheet: Sheet, { parts }: Contents, row: PlacedRow): LocalVolume[] =>
  parts.has('storage') ? row.related.flatMap(({ key }) => localVolumeOf(sheet.state, key) ?? []) : [];

export function placePods(sheet: Sheet, contents: Contents, layout: Layout): Pick<MapDrawing, 'cells' | 'places'> {
  const cells = new Map<string, Cell[]>();
  const places = new Map<string, PodPlace>();
  const hasCalls = contents.calls.length > 0;
  for (const row of layout.rows.filter(({ folded }) => folded === undefined)) {
    const reserved = volumesOf(sheet, contents, row).length > 0 ? DISK + 6 : 0;
    const own = cellsOf(sheet, row, layout, { hasCalls, reserved });
    cells.set(row.id, own);
    for (const { column, items } of own)
      for (const item of items) for (const { key } of item.pods) places.set(key, { item, row, column });
  }
  return { cells, places };
}

export function addPods(map: MapDrawing): void {
  for (const row of map.layout.rows) {
    if (row.folded && row.cells.height > 0) addFolded(map, row);
    const withKind = saysKind(map, row);
    for (const cell of map.cells.get(row.id) ?? []) {
      for (const item of cell.items) addItem(map, row, item);
      addCaptions(map, row, cell, withKind);
    }
    addVolumes(map, row);
  }
}

export function addItem(map: MapSheet, row: Omit<ShownRow, 'bars' | 'chips'>, item: Item): void {
  const { sheet, contents } = map;
  const { id, pods, area, isCount, caption } = item;
  const [first] = pods;
  const { key, pod, word } = first;
  const isNamed = pods.some((one) => contents.roles.isSubject(one.key));
  const look = { ...first.tile, colour: hueIn(row, first.tile.colour) };
  const wait = waitOn(map, first);
  // The ring keeps closer to a pod whose name stands right below it.
  const toName = caption && caption.y >= bottom(area) ? caption.y - bottom(area) : Infinity;
  const reach = clamp(toName - 1, 2, 5);
  const drawing = [
    // A failing pod stands out by itself.
    isNamed &&
      look.state !== 'failing' &&
      ornament(box(inset(area, -reach), { radius: area.height * 0.26 + reach, stroke: BRAND, strokeWidth: 3 })),
    isCount ? countShape(area, look, countOf(pods)) : tileShape(area, look, first.tag, wait !== undefined),
    !isCount &&
      area.width >= LEAST.restarts &&
      showsRestarts(map) &&
      // It rises to keep clear of an icon. A version is lower than that.
      restartCount(area, restartsOf(sheet.state, pod), !fitsOnTile(first.tag, area.width)),
    // A pod that requests do not reach is not at fault.
    (wait !== undefined || blockingWallOf(map, item) === undefined) && cornerBadge(item, wait),
  ];
  const spoken = isCount ? SHARED.pod.counted(countOf(pods), titleOf(row)[1]) : podLabel(sheet.state, pod);
  const more = [word, (first.eviction ?? wait)?.words].filter((words) => words && !spoken.includes(words));
  const label = [spoken, ...more].join(', ');
  sheet.add(id, drawing, {
    area,
    aliases: isCount ? [`pods/${first.node}`] : [`lists/${key}`],
    glides: true,
    label,
    tooltip: label,
    pods: pods.map((one) => one.key),
    selects: selecting(isCount ? keyIn(row.object) : key),
    opens: isCount ? undefined : `idea/pod/${key}`,
    isActive: isNamed,
    ...(!isCount && { arrival: arrivalOf(map, first, area) }),
    ...(!isCount && area.width >= TARGET && deletionOf(map, first)),
  });
  addWall(map, item);
}

function tileShape(area: Rect, look: Tile, tag: string | undefined, isWaiting: boolean): Drawing {
  const at = centre(area);
  const size = area.width;
  if (size < LEAST.icon) return tileBody(at, size, look.state, look.colour);
  const word = fitsOnTile(tag, size) ? tag : undefined;
  const marks = tile(at, size, { ...look, word, keepsGlyph: size >= 80, keepsHue: tag !== undefined }) as Drawing[];
  // The ring of a wait takes the place of the tile's own badge.
  return isWaiting || size < LEAST.badge ? marks.slice(0, 2) : marks;
}

function countShape(area: Rect, { state, colour }: Tile, count: number): Drawing {
  const paints = {
    ready: { fill: colour, stroke: inkOf(colour) },
    failing: { fill: BAD_SURFACE, stroke: BAD },
    gone: { fill: TRACK, stroke: FAINT },
    done: { fill: TRACK, stroke: FAINT },
  };
  const paint =
    state in paints
      ? paints[state as keyof typeof paints]
      : { fill: washed(colour), stroke: inkOf(colour), isDashed: true };
  const ink = state === 'failing' ? BAD : paint.fill === TRACK ? SOFT : deepOf(colour);
  return [
    box(area, { radius: 11, strokeWidth: 2, ...paint }),
    text(centre(area), String(count), { width: area.width, isBold: true, colour: ink }),
  ];
}

function cornerBadge({ area, pods, isCount }: Item, wait: Wait | undefined): Drawing {
  const at = isCount
    ? point(right(area) + 1, area.y - 3)
    : point(right(area) - 0.08 * area.height, area.y + 0.08 * area.height);
  const radius = isCount || area.height < LEAST.badge ? 7 : clamp(area.height * 0.2, 10, 16);
  // A failing pod keeps its cross, and the ring runs around that.
  if (wait && pods[0].tile.state === 'failing' && radius >= LEAST_FOR_BOTH)
    return [disc(at, radius + 3, { fill: SURFACE }), cross(at, radius - 1), ring(at, wait.share, radius + 1, 3)];
  if (wait) return [disc(at, radius + 1, { fill: SURFACE }), ring(at, wait.share, 0.68 * radius)];
  return pods.some(({ isFailing }) => isFailing) && cross(at, radius);
}

/** A figure or a lesson's stop that leaves out the API server has no more in it than its author has seen. */
function showsRestarts({ sheet: { focus }, contents }: MapSheet): boolean {
  const isOpenEnded = !isRecorded(focus) && allowsAll(focus);
  const isAskedFor = contents.parts.has('status') || contents.plane !== undefined;
  return isOpenEnded || isAskedFor || focus.memory?.baseline !== undefined;
}

/** A pod that has just been given its node flies there from its record. */
function arrivalOf({ drawn }: MapSheet, { key, pod, node = '' }: ShownPod, area: Rect): Box['arrival'] {
  const record = drawn.records.get(key);
  if (record === undefined || pod.status?.phase !== 'Pending') return undefined;
  const start = centre(record);
  return { place: node, via: [start, point(centre(area).x, start.y)] };
}

function deletionOf({ sheet, contents }: MapSheet, { key, pod }: ShownPod): BoxOptions | undefined {
  const isAsked = (contents.parts.has('deleting') && sheet.canAct) || sheet.isAskedFor(key);
  if (!isAsked || pod.metadata.deletionTimestamp) return undefined;
  const label = KIT.deletePod(pod.metadata.name);
  return { action: doing(remove(key), 'delete'), label, tooltip: label };
}

/** A folded namespace counts its pods on each node. */
function addFolded({ sheet, layout }: MapDrawing, row: PlacedRow): void {
  const podsIn = layout.podsByColumn(row);
  for (const column of layout.columns) {
    const { id, area } = column;
    const pods = podsIn(column);
    if (pods.length === 0) continue;
    const all = countOf(pods);
    const troubled = countOf(pods.filter(({ tone }) => tone === BAD));
    const note: Note =
      troubled === 0
        ? { words: SHARED.pods(all), short: String(all), colour: SOFT }
        : { words: TEXT.pod.troubled(troubled, all), short: `${troubled}/${all}`, colour: BAD };
    const at = point(centre(area).x, centre(row.cells).y);
    sheet.add(`count/${row.id}/${id}`, noteText(at, note, area.width - 12, 'middle'), {
      glides: true,
      pods: pods.map(({ key }) => key),
    });
  }
}

/** Only a local volume is inside a node. */
function addVolumes({ sheet, contents, layout }: MapDrawing, row: PlacedRow): void {
  const all = volumesOf(sheet, contents, row);
  for (const column of layout.columns) {
    const volumes = all.filter(({ node }) => column.nodes.includes(node));
    if (volumes[0] === undefined) continue;
    const label = TEXT.localVolumes(volumes.length);
    const at = point(right(column.area) - DISK / 2 - 6, Math.min(centre(row.cells).y, row.cells.y + 48));
    const drawing = [
      box(around(at, DISK), { radius: 7, fill: mix(MANILA, 40), stroke: SOFT, strokeWidth: 1.5 }),
      glyph(at, GLYPHS.hardDrive, 26, INK),
    ];
    const options = { label, tooltip: label, glides: true, selects: selecting(volumes[0].key) };
    sheet.add(`volumes/${row.id}/${column.id}`, drawing, options);
  }
}
