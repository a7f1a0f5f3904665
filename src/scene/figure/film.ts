/** A figure's run as data, and its picture at any time. A player needs no engine for this. */

import type { FigureLayout } from '../../model/figures/size.ts';
import type { Run } from '../../model/runs/run.ts';
import { BAD, SURFACE, SYSTEM_COLOUR, strongOf } from '../kit/colours.ts';
import { type Point, pathOf, pointAt, rect } from '../kit/geometry.ts';
import type { Action, Box, PipeBead, Scene } from '../kit/scene.ts';
import { disc } from '../kit/sheet/marks.ts';
import { MOST_TRAVELLERS, travelMs, wayOf } from '../kit/travel.ts';

/** Where a bead runs, and what it looks like. */
export type Way = Pick<PipeBead, 'points' | 'colour' | 'radius'> & {
  /** For so many pixels it is grey. Only the films that earlier releases have recorded have this. */
  readonly undecided?: number;
};

/** From the top to the bottom of a part of a picture's sheet. */
export type Span = readonly [top: number, bottom: number];
export type Spans = Readonly<Record<FigureLayout, readonly Span[]>>;

export interface Tinted {
  /** The colour of what each highlighted name stands for, which the caption repeats. */
  readonly tints?: Readonly<Record<string, string>>;
}

export type TouchAct =
  | Extract<Action, { do: 'power' | 'scale' | 'heal' | 'choose' }>
  | { readonly do: 'delete'; readonly key: string };

/** A place in the picture of an interactive figure that the reader can press. */
export interface Touch {
  readonly id: string;
  readonly label: string;
  /** Its left edge, top, width and height. */
  readonly area: readonly number[];
  readonly act: TouchAct;
}

export interface Touchable {
  readonly touches?: readonly Touch[];
}

export interface Film {
  /** The first one shows the cluster before anything has run. */
  readonly frames: readonly FilmFrame[];
  readonly durationMs: number;
  /** A sample of the users' requests, in the order in which they end. */
  readonly requests: readonly FilmRequest[];
  /** The speed of their beads, if it is not the usual one. */
  readonly pixelsAMs?: number;
  /** All acts, from the empty cluster on, so that the full page can continue from any frame. */
  readonly run: Pick<Run, 'options' | 'inputs'>;
}

export interface FilmFrame {
  readonly scene: Scene & Tinted & Touchable;
  /** The pipes that requests take now. */
  readonly ways?: Readonly<Partial<Record<string, Way>>>;
  readonly caption: string;
  /** The caption only stands in for one of the author's, so nothing waits until it has been read. */
  readonly isFiller?: boolean;
  /** When it is shown. Quick changes are slowed down, and long waits are shortened. */
  readonly startMs: number;
  /** The cluster's position. */
  readonly position: Run['until'];
  /** More than a counter or a clock has changed. */
  readonly isStep: boolean;
  /** How many moves the reader has made by then. */
  readonly moves: number;
  /** The task is done. */
  readonly isDone: boolean;
}

export interface FilmRequest {
  readonly endMs: number;
  /** It is drawn in the frames that have a way with this id. */
  readonly way: string;
  /** It turns red at its end. Only the films that earlier releases have recorded have this. */
  readonly isBad?: boolean;
}

const PIXELS_A_MS = 0.15;
const LONGEST_CROSSING_MS = 6_000;
export const LONGEST_TRAVEL_MS = 650;
/** A request that fails turns red this far from its end. */
const RED_PIXELS = 60;

export const frameIndexAt = ({ frames }: Film, ms: number): number =>
  Math.max(
    0,
    frames.findLastIndex(({ startMs }) => startMs <= ms),
  );

export const frameAt = (film: Film, ms: number): FilmFrame => film.frames[frameIndexAt(film, ms)] as FilmFrame;

/** A message or a pod that has just arrived in the frame is still on its way to its place, as on the stage. */
function withTravellers({ frames, durationMs }: Film, index: number, ms: number): Scene {
  const { scene } = frames[index] as FilmFrame;
  const arrivals = scene.boxes.filter(({ arrival }) => arrival !== undefined);
  if (arrivals.length === 0 || arrivals.length > MOST_TRAVELLERS || ms >= durationMs) return scene;
  const underWay = new Set<string | undefined>();
  const moved = (box: Box): Box => {
    const at = (i: number): Box | undefined => frames[i]?.scene.boxes.find(({ id }) => id === box.id);
    let first = index;
    const isRecent = (): boolean => first > 0 && ms - (frames[first] as FilmFrame).startMs < LONGEST_TRAVEL_MS;
    while (isRecent() && at(first - 1)?.arrival?.place === box.arrival?.place) first--;
    const way = isRecent() ? wayOf(at(first - 1), box) : undefined;
    if (way === undefined) return box;
    const path = pathOf([...way.map(({ x, y }) => ({ x: x - box.height / 2, y: y - box.height / 2 })), box]);
    const share = (ms - (frames[first] as FilmFrame).startMs) / Math.min(LONGEST_TRAVEL_MS, travelMs(path));
    if (share >= 1) return box;
    underWay.add(box.id);
    const marks = box.width > box.height ? box.marks.filter(({ type }) => type === 'pod') : box.marks;
    return { ...box, ...pointAt(path, (1 - Math.cos(Math.PI * share)) / 2), marks, isFixed: true };
  };
  const boxes = scene.boxes.map((box) => (box.arrival ? moved(box) : box));
  return { ...scene, boxes: boxes.filter(({ waitsFor }) => !underWay.has(waitsFor)) };
}

/** The frame's scene with the messages and the requests that are on their way. */
export function sceneAt(film: Film, ms: number): Scene {
  const { ways } = frameAt(film, ms);
  const scene = withTravellers(film, frameIndexAt(film, ms), ms);
  const taken: Point[] = [];
  const marks = film.requests.flatMap(({ endMs, way: id, isBad }): Box['marks'] => {
    const way = ways?.[id];
    if (way === undefined || endMs <= ms || endMs > ms + LONGEST_CROSSING_MS) return [];
    const path = pathOf(way.points);
    const left = (endMs - ms) * (film.pixelsAMs ?? PIXELS_A_MS);
    if (left >= path.length) return [];
    const at = pointAt(path, 1 - left / path.length);
    // Requests for different pods share the first pipes, and would cover each other there.
    if (taken.some(({ x, y }) => Math.hypot(x - at.x, y - at.y) < 2 * way.radius)) return [];
    taken.push(at);
    const colour = path.length - left < (way.undecided ?? 0) ? SYSTEM_COLOUR : way.colour;
    const fill = isBad && left < RED_PIXELS ? BAD : strongOf(colour);
    return [disc(at, way.radius, { fill, stroke: SURFACE, strokeWidth: way.radius / 3.6 })];
  });
  if (marks.length === 0) return scene;
  const beads: Box = { id: 'requests', layer: 'card', ...rect(0, 0, scene.width, scene.height), marks };
  return { ...scene, boxes: [...scene.boxes, beads] };
}
