/** A pod is a tile in its app's colour, with its app's icon. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { isSystemKey, keyIn, splitKey } from '../../../model/objects/keys.ts';
import { type PodLook, podState } from '../../../model/pods/pod-status.ts';
import { type App, glyphOf } from '../apps.ts';
import {
  BAD,
  BAD_SURFACE,
  deepOf,
  FAINT,
  INK,
  inkOf,
  OUTLINE,
  SOFT,
  SURFACE,
  SYSTEM_COLOUR,
  WARN,
} from '../colours.ts';
import { textWidth } from '../drawing/measure.ts';
import { centre, type Point, point, type Rect, rect, right } from '../geometry.ts';
import type { Colour } from '../scene.ts';
import { podLabel } from '../status.ts';
import { faded, TRAY } from './colours.ts';
import { GLYPHS } from './glyphs.ts';
import { around, box, type Drawing, glyph, shifted } from './marks.ts';
import { badge, cross, tick } from './shapes.ts';
import type { BoxOptions, Sheet } from './sheet.ts';
import { TEXT } from './text.ts';
import { BODY, SMALL, text, widestOf } from './type.ts';

export type TileState = 'ready' | 'starting' | 'pending' | 'unready' | 'failing' | 'done' | 'gone' | 'unknown';

export interface Tile {
  readonly state: TileState;
  readonly colour: Colour;
  readonly glyph: string;
  /** Written instead of the icon, such as a version. */
  readonly word?: string;
  /** The icon stands above the word. */
  readonly keepsGlyph?: boolean;
  /** Its colour tells its version, so it keeps that inside the red outline of a failure. */
  readonly keepsHue?: boolean;
}

export const TILE_STATES: Readonly<Record<PodLook, TileState>> = {
  pending: 'pending',
  pulling: 'starting',
  starting: 'starting',
  running: 'ready',
  'not-ready': 'unready',
  'crash-loop': 'failing',
  failed: 'failing',
  succeeded: 'done',
  terminating: 'gone',
  unknown: 'unknown',
};

export function appTile(app: App | undefined, state: TileState = 'ready'): Tile {
  return { state, colour: app?.colour ?? SYSTEM_COLOUR, glyph: glyphOf(app?.object) };
}

export const tileOf = (sheet: Pick<Sheet, 'apps' | 'state'>, pod: Pod): Tile =>
  appTile(sheet.apps.ofPod(pod), tileStateOf(sheet, pod));

/** A pod on a node that is only out of touch may well be running, and one on a node without power is not. */
export function tileStateOf({ apps, state }: Pick<Sheet, 'apps' | 'state'>, pod: Pod): TileState {
  const isOff = state.machine(pod.spec.nodeName ?? '')?.powered === false;
  const { look = 'running' } = apps.styleOf(pod);
  // A deleted pod ends as Completed or Error for a moment, which is neither a success nor a failure of its own.
  const hasEnded = pod.metadata.deletionTimestamp !== undefined && (look === 'succeeded' || look === 'failed');
  return isOff || hasEnded ? 'gone' : TILE_STATES[look];
}

/** How much of a tile its app's colour fills. */
const FILLED: Readonly<Partial<Record<TileState, number>>> = { ready: 1, starting: 0.5 };

const INKS: Readonly<Partial<Record<TileState, Colour>>> = { gone: FAINT, pending: SOFT, failing: BAD };
const GROUNDS: typeof INKS = { gone: TRAY, pending: SURFACE, failing: BAD_SURFACE };
const OUTLINES: typeof INKS = { gone: OUTLINE, failing: BAD };

/** A flat tile, outlined in a darker shade of its own hue. Every state has the same rectangles, so that the stage can fill one up. */
export function tileBody(at: Point, size: number, state: TileState, colour: Colour, keepsHue = false): Drawing {
  const area = around(at, size);
  const radius = size * 0.27;
  const ground = keepsHue && state === 'failing' ? colour : (GROUNDS[state] ?? faded(colour, 24));
  const filled = FILLED[state] ?? 0;
  const stroke = OUTLINES[state] ?? inkOf(colour);
  const isDashed = state === 'pending' || state === 'starting';
  return [
    box(area, { radius, fill: filled > 0 ? colour : ground }),
    { type: 'rect', ...rect(area.x, area.y, size, size * (1 - filled)), radius, fill: ground, isSmooth: true },
    box(area, { radius, stroke, strokeWidth: state === 'failing' ? 3 : size < 40 ? 1.5 : 2, isDashed }),
  ];
}

export function tile(at: Point, size: number, look: Tile): Drawing {
  const { state, colour, glyph: sign, word, keepsGlyph, keepsHue } = look;
  const ink = (keepsHue && state === 'failing' ? undefined : INKS[state]) ?? deepOf(colour);
  const corner = shifted(at, size * 0.42, -size * 0.42);
  const badgeRadius = Math.min(14, Math.max(10, size * 0.18));
  return [
    tileBody(at, size, state, colour, keepsHue),
    word === undefined
      ? glyph(at, sign, size * 0.5, ink, size > 60 ? 1.7 : 2)
      : [
          keepsGlyph && glyph(shifted(at, 0, -size * 0.15), sign, size * 0.38, ink, 1.8),
          text(shifted(at, 0, keepsGlyph ? size * 0.23 : 0), word, {
            width: size - 6,
            size: BODY,
            colour: ink,
            isBold: true,
            isName: true,
          }),
        ],
    state === 'failing' && cross(corner, badgeRadius),
    state === 'starting' && badge(corner, GLYPHS.hourglass, SOFT, badgeRadius),
    state === 'done' && tick(corner, badgeRadius),
    state === 'unknown' && badge(corner, GLYPHS.question, SOFT, badgeRadius),
    state === 'unready' && badge(corner, GLYPHS.minus, WARN, badgeRadius),
  ];
}

export interface PodOptions extends BoxOptions {
  /** Another id than its key, where a pod is drawn twice or a new pod has an old one's name. */
  readonly id?: string;
  readonly tile?: Partial<Tile>;
  /** The picture shows the pod's restarts in its own way. */
  readonly hasOwnRestartMark?: boolean;
}

/** Adds a pod that exists. A click selects it, unless it has an action. */
export function addPod(
  sheet: Sheet,
  pod: Pod,
  at: Point,
  size: number,
  { id, tile: own, hasOwnRestartMark, ...options }: PodOptions = {},
): void {
  const key = keyIn(pod);
  sheet.add(id ?? key, tile(at, size, { ...tileOf(sheet, pod), ...own }), {
    area: around(at, size),
    glides: true,
    selects: { type: 'object', key },
    label: podLabel(sheet.state, pod),
    tooltip: pod.metadata.name,
    ...options,
  });
  const restarts = hasOwnRestartMark || isSystemKey(key) ? 0 : podState(pod).restarts;
  // As a box of its own, it lies above the outline of a selected pod.
  if (restarts > 0)
    sheet.add(`restarts/${id ?? key}`, restartCount(around(at, size), restarts), { layer: 'control', glides: true });
}

const COUNT = { height: 22, overhang: 5, sign: 14, padding: 4 };
/** On a smaller tile, the count stands on the upper edge, above the icon. */
const RAISED_COUNT = { tile: 96, height: 20, margin: 0.2 };

/**
 * On the corner that the state's badge leaves free. It hardly sticks out, because pictures have words around their
 * tiles. A small tile has room only for the number.
 */
export function restartCount(area: Rect, restarts: number, hasRoomAbove = false): Drawing {
  if (restarts === 0) return [];
  const { overhang, sign, padding } = COUNT;
  const isRaised = hasRoomAbove && area.width < RAISED_COUNT.tile;
  const { height } = isRaised ? RAISED_COUNT : COUNT;
  const top = area.y - (isRaised ? height - Math.min(RAISED_COUNT.margin * area.height, height / 2) : overhang);
  const words = String(restarts);
  const least = textWidth(words, { size: SMALL }) + 2 * padding;
  if (least > area.width + overhang) return [];
  const hasSign = least + sign <= 0.75 * area.width + overhang;
  const pill = rect(area.x - overhang, top, least + (hasSign ? sign : 0), height);
  const { y } = centre(pill);
  return [
    box(pill, { radius: 7, fill: SURFACE, stroke: OUTLINE, strokeWidth: 1.4 }),
    hasSign && glyph(point(pill.x + 3 + sign / 2, y), GLYPHS.rotateCw, sign, INK, 2.8),
    text(point(right(pill) - padding, y), words, { width: least - 2 * padding, align: 'end', isName: true }),
  ];
}

/** `…x7k2p` for a generated name, and otherwise the name. */
export function shortPodName(key: string): string {
  const { name } = splitKey(key);
  const [, suffix] = /-([bcdfghjklmnpqrstvwxz2456789]{5})$/.exec(name) ?? [];
  return suffix === undefined ? name : `…${suffix}`;
}

/** `shop…x7k2p`, or without the app's name where that would be wider than `width`. */
export function podName(sheet: Sheet, key: string, width = Infinity): string {
  const short = shortPodName(key);
  const long = short.replace(/^…/, `${sheet.apps.of(key)?.object.metadata.name ?? ''}…`);
  return widestOf([long]) <= width ? long : short;
}

export interface Grid {
  readonly size: number;
  /** The middles of the tiles that are shown. */
  readonly places: readonly Point[];
  /** How many are left out, and the cell in which they are counted. */
  readonly more?: { readonly count: number; readonly at: Point };
}

/** Arranges so many tiles in the middle of an area, as large as they can be. `below` is the room that each needs for words. */
export function grid(area: Rect, count: number, { largest = 88, smallest = 44, below = 0, gap = 12 } = {}): Grid {
  const fitting = (length: number, each: number): number => Math.max(1, Math.floor((length + gap) / (each + gap)));
  const shape = (size: number): readonly [number, number] => [
    fitting(area.width, size),
    fitting(area.height, size + below),
  ];
  let size = Math.max(smallest, Math.min(largest, area.width, area.height - below));
  while (size > smallest && shape(size)[0] * shape(size)[1] < count) size = Math.max(smallest, size - 2);
  const cells = Math.min(count, shape(size)[0] * shape(size)[1]);
  const rows = Math.ceil(cells / shape(size)[0]);
  const columns = Math.ceil(cells / rows);
  const places = Array.from({ length: cells }, (_, i) =>
    point(
      area.x + area.width / 2 + ((i % columns) - (columns - 1) / 2) * (size + gap),
      area.y + (area.height - below) / 2 + (Math.floor(i / columns) - (rows - 1) / 2) * (size + below + gap),
    ),
  );
  if (cells === count) return { size, places };
  return { size, places: places.slice(0, -1), more: { count: count - cells + 1, at: places.at(-1) as Point } };
}

/** Counts the pods that a grid leaves out. */
export function addMore(sheet: Sheet, id: string, { more, size }: Grid): void {
  if (more === undefined) return;
  const count = more.count < 1000 ? `+${more.count}` : `+${Math.floor(more.count / 1000)}k`;
  sheet.add(id, text(more.at, count, { width: size + 12, size: BODY, colour: SOFT, isBold: true, isName: true }), {
    label: TEXT.morePods(more.count),
  });
}

/** The first `most` of a list in their order, but with those that matter among them. */
export function fewOf<T>(all: readonly T[], most: number, matters: (one: T) => unknown): T[] {
  if (all.length <= most) return [...all];
  const kept = new Set(all.filter(matters).slice(0, most));
  for (const one of all) if (kept.size < most) kept.add(one);
  return all.filter((one) => kept.has(one));
}

/** An image's tag, if it is short enough for a tile. */
export const tagOf = (image = ''): string | undefined => /:([\w.-]{1,5})$/.exec(image)?.[1];
