import type { SecondTally } from '../../model/cluster.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';

/** A time in which users asked, and in each second of which all were answered, or not all. */
export interface RequestSpan {
  readonly from: number;
  readonly to: number;
  readonly isBad: boolean;
}

const KEPT_SPANS = 2_000;
const SECOND_MS = 1_000;

/** Adds the whole seconds that a frame knows and the spans do not; the same list when there are none. */
export function withRequests(
  spans: readonly RequestSpan[],
  seconds: readonly SecondTally[],
  now: number,
): readonly RequestSpan[] {
  const known = spans.at(-1)?.to ?? 0;
  const fresh = seconds.filter(({ at }) => at >= known && at + SECOND_MS <= now);
  if (fresh.length === 0) return spans;
  const bad = new Set(fresh.filter((second) => unansweredOf(second) > 0).map(({ at }) => at));
  const all = spans.slice(-KEPT_SPANS);
  for (const from of [...new Set(fresh.map(({ at }) => at))].sort((a, b) => a - b)) {
    const span = { from, to: from + SECOND_MS, isBad: bad.has(from) };
    const last = all.at(-1);
    if (last?.to === from && last.isBad === span.isBad) all[all.length - 1] = { ...span, from: last.from };
    else all.push(span);
  }
  return all;
}
