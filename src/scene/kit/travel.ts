/** How a pod travels along the wires to its place, on the stage and in a video. */
import type { Path, Point } from './geometry.ts';
import type { Box } from './scene.ts';

/** More pods than this that move at once would only be a blur. */
export const MOST_TRAVELLERS = 24;

/** More requests than this on their way at once would be a stream, and not single requests. */
export const MOST_BEADS = 8;

/** Real time between two drawings of a cluster at rest, and so between two batches of its requests. */
export const REDRAW_AT_REST_MS = 750;

export const travelMs = ({ length }: Pick<Path, 'length'>): number => Math.min(1100, 400 + length);

/** A box that changes its place goes back along the way by which it came, and then out along the new one. */
export function wayOf(old: Box | undefined, { arrival }: Box): Point[] | undefined {
  if (arrival === undefined) return undefined;
  if (old === undefined) return [...arrival.via];
  if (old.arrival === undefined || old.arrival.place === arrival.place) return undefined;
  return [{ x: old.x + old.height / 2, y: old.y + old.height / 2 }, ...old.arrival.via.toReversed(), ...arrival.via];
}

/** Real time that a bead takes through a pipe whose length is so many times the bead's radius. */
export const beadMs = (radii: number): number => Math.min(1800, 500 + 12 * radii);
