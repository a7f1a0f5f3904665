import type { Clock } from './playback/real-time.ts';

/** Real time of one slice, which is half of a frame. */
const SLICE_MS = 8;
/** A longer one would be felt in the answer to a click. */
const LONGEST_SLICE_MS = 64;
/** A clock that stands still, as in tests, ends a slice too. */
const MOST_STEPS = 200;

/**
 * Goes on with long work for a moment, after which the worker has time for its frames. A busy worker is slow to come to
 * the next slice, so work that has waited for `waitedMs` gets a longer one, and keeps a third of the time.
 */
export function sliceOf<Known, Result>(
  work: Generator<Known, Result>,
  clock: Clock,
  waitedMs = 0,
): IteratorResult<Known, Result> {
  const until = clock.now() + Math.min(LONGEST_SLICE_MS, Math.max(SLICE_MS, waitedMs / 2));
  let step = work.next();
  for (let n = 1; !step.done && n < MOST_STEPS && clock.now() < until; n++) step = work.next();
  return step;
}
