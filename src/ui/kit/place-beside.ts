/** Finds the place for a menu or a tooltip that is near its subject and hides the least. */
import { bottom, centre, type Point, type Rect, rect, right, type Size } from '../../scene/kit/geometry.ts';

/** Something that should stay in sight. Hiding all of it is as bad as standing `weight` pixels further away. */
export interface Obstacle extends Rect {
  readonly weight: number;
}

/** The weight of what may be hidden only where no other place is left. */
export const KEEP_CLEAR = 100_000;

/** Hiding a little of the subject is worse than hiding everything else. */
const SUBJECT = 10_000 * KEEP_CLEAR;
const GAP = 10;
const MARGIN = 6;
/** The distance between the places that are tried. */
const PITCH = 16;

/** The top left corner for something of that size. It lies inside the room, which begins at 0, 0. */
export function placeBeside(subject: Rect, size: Size, obstacles: readonly Obstacle[], room: Size): Point {
  const all = [{ ...withGap(subject), weight: SUBJECT }, ...obstacles];
  const columns = positions(subject.x, right(subject), size.width, room.width);
  const below = obstacles.filter(mustStayClear).map((one) => Math.ceil(bottom(one)));
  const rows = positions(subject.y, bottom(subject), size.height, room.height, below);
  let best: Point = { x: MARGIN, y: MARGIN };
  let least = Number.POSITIVE_INFINITY;
  for (const x of columns) {
    for (const y of rows) {
      const area = { x, y, width: size.width, height: size.height };
      const distance = distanceCost(subject, area);
      if (distance >= least) continue;
      const cost = all.reduce((sum, obstacle) => sum + hidingCost(obstacle, area), distance);
      if (cost >= least) continue;
      best = { x, y };
      least = cost;
    }
  }
  return best;
}

/** The height up to which something of that width finds a place that leaves the subject in sight. */
export function mostHeightBeside(subject: Rect, width: number, room: Size): number {
  const fitsAtSide = Math.max(subject.x, room.width - right(subject)) >= width + GAP + MARGIN;
  return fitsAtSide ? room.height - 2 * MARGIN : Math.max(subject.y, room.height - bottom(subject)) - GAP - MARGIN;
}

/** The height up to which something of that width also leaves in sight all that must stay clear. */
export function clearHeightBeside(subject: Rect, width: number, obstacles: readonly Obstacle[], room: Size): number {
  const floor = rect(0, room.height - MARGIN, room.width, MARGIN);
  const blocks = [withGap(subject), ...obstacles.filter(mustStayClear), floor].toSorted((a, b) => a.y - b.y);
  let most = 0;
  for (const x of positions(subject.x, right(subject), width, room.width)) {
    let top = MARGIN;
    for (const block of blocks.filter((one) => one.x < x + width && x < right(one))) {
      most = Math.max(most, block.y - top);
      top = Math.max(top, Math.ceil(bottom(block)));
    }
  }
  return most;
}

const mustStayClear = ({ weight }: Obstacle): boolean => weight >= KEEP_CLEAR;

const withGap = ({ x, y, width, height }: Rect): Rect => rect(x - GAP, y - GAP, width + 2 * GAP, height + 2 * GAP);

/** Along one axis: the places next to the subject and level with it, and then all others. */
function positions(from: number, to: number, length: number, room: number, further: readonly number[] = []): number[] {
  const last = Math.max(MARGIN, room - length - MARGIN);
  const near = [to + GAP, from - GAP - length, from, to - length];
  const others = Array.from({ length: Math.ceil(last / PITCH) + 1 }, (_, i) => i * PITCH);
  return [...near, ...others, ...new Set(further)].map((place) => Math.round(Math.min(Math.max(place, MARGIN), last)));
}

/** Of two places that are equally near, the one that is level with the subject wins. */
function distanceCost(subject: Rect, area: Rect): number {
  const across = Math.max(0, subject.x - right(area), area.x - right(subject));
  const down = Math.max(0, subject.y - bottom(area), area.y - bottom(subject));
  const offCentre = Math.hypot(centre(subject).x - centre(area).x, centre(subject).y - centre(area).y);
  return Math.abs(Math.hypot(across, down) - GAP) + offCentre / 10;
}

function hidingCost(obstacle: Obstacle, area: Rect): number {
  const width = Math.min(right(obstacle), right(area)) - Math.max(obstacle.x, area.x);
  const height = Math.min(bottom(obstacle), bottom(area)) - Math.max(obstacle.y, area.y);
  if (width <= 0 || height <= 0) return 0;
  return (obstacle.weight * width * height) / (obstacle.width * obstacle.height);
}
