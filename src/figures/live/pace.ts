/** How much of the cluster's time each frame of a live run covers. */

import { sleepMsOf } from '../../model/figures/actions.ts';
import { isWait } from '../../model/steps/steps.ts';
import type { Sequence } from '../../scene/figure/live.ts';

/** A frame is shown for so long. */
export const FRAME_MS = 250;
/** The first consequences of an act follow each other too quickly for real time. */
const SHORTEST_MS = 60;
/** At this speed, the five minutes before an eviction leave the reader half a minute to react. */
const TOP_SPEED = 10;
/** The speed grows by one whenever nothing has changed for so long. */
const SPEEDING_MS = 4_000;
/** A sleep that an author has asked for takes no more frames than this. */
const SLEEP_FRAMES = 12;
const WAITING_SPEED = 40;

export interface Pace {
  readonly now: number;
  readonly actedAt: number;
  readonly changedAt: number;
  /** Nothing is expected to change, so there is nothing to hurry towards. */
  readonly isQuiet: boolean;
  /** The actions of the reader's latest move, while they are under way. */
  readonly latest: Sequence | undefined;
}

export function sliceMs({ now, actedAt, changedAt, isQuiet, latest }: Pace): number {
  const step = latest?.steps[latest.index];
  const waitedMs = now - (latest?.begunAt ?? now);
  const sleepMs = sleepMsOf(step);
  if (sleepMs !== undefined) return Math.min(sleepMs - waitedMs, Math.max(FRAME_MS, sleepMs / SLEEP_FRAMES));
  if (isWait(step)) return Math.min(FRAME_MS * WAITING_SPEED, FRAME_MS + waitedMs / 2);
  if (now - actedAt < FRAME_MS) return Math.max(SHORTEST_MS, now - actedAt);
  return FRAME_MS * (isQuiet ? 1 : Math.min(TOP_SPEED, 1 + (now - Math.max(actedAt, changedAt)) / SPEEDING_MS));
}
