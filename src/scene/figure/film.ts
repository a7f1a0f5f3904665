/** A figure's run as data, and its picture at any time. A player needs no engine for this. */
import type { Run } from '../../model/run.ts';
import { BAD, ON_APP } from '../colours.ts';
import { type Point, pathOf, pointAt, rect } from '../geometry.ts';
import { disc } from '../ideas/kit/marks.ts';
import type { Box, PipeBead, Scene } from '../scene.ts';

/** Where a bead runs, and what it looks like. */
export type Way = Pick<PipeBead, 'points' | 'colour' | 'radius'>;

export interface Film {
  /** The first one shows the cluster before anything has run. */
  readonly frames: readonly FilmFrame[];
  readonly durationMs: number;
  /** A sample of the users' requests, in the order in which they end. */
  readonly requests: readonly FilmRequest[];
  /** All acts, from the empty cluster on, so that the full page can continue from any frame. */
  readonly run: Pick<Run, 'options' | 'inputs'>;
}

export interface FilmFrame {
  readonly scene: Scene;
  /** The pipes that requests take now. Among parts, a way has the id of the card at its end, and the first also has ''. */
  readonly ways?: Readonly<Partial<Record<string, Way>>>;
  readonly caption: string;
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
  readonly isBad: boolean;
}

const PIXELS_A_MS = 0.15;
const LONGEST_CROSSING_MS = 6_000;
/** A request that fails turns red this far from its end. */
const RED_PIXELS = 60;

export const frameIndexAt = ({ frames }: Film, ms: number): number =>
  Math.max(
    0,
    frames.findLastIndex(({ startMs }) => startMs <= ms),
  );

export const frameAt = (film: Film, ms: number): FilmFrame => film.frames[frameIndexAt(film, ms)] as FilmFrame;

/** The frame's scene with the requests that are on their way. */
export function sceneAt(film: Film, ms: number): Scene {
  const { scene, ways } = frameAt(film, ms);
  const taken: Point[] = [];
  const marks = film.requests.flatMap(({ endMs, way: id, isBad }): Box['marks'] => {
    const way = ways?.[id];
    if (way === undefined || endMs <= ms || endMs > ms + LONGEST_CROSSING_MS) return [];
    const [path, left] = [pathOf(way.points), (endMs - ms) * PIXELS_A_MS];
    if (left >= path.length) return [];
    const at = pointAt(path, 1 - left / path.length);
    // Requests for different pods share the first pipes, and would cover each other there.
    if (taken.some(({ x, y }) => Math.hypot(x - at.x, y - at.y) < 2 * way.radius)) return [];
    taken.push(at);
    const fill = isBad && left < RED_PIXELS ? BAD : way.colour;
    return [disc(at, way.radius, { fill, stroke: ON_APP, strokeWidth: way.radius / 3.6 })];
  });
  if (marks.length === 0) return scene;
  const beads: Box = { id: 'requests', layer: 'card', ...rect(0, 0, scene.width, scene.height), marks };
  return { ...scene, boxes: [...scene.boxes, beads] };
}
