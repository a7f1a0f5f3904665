import type { SecondTally } from '../../model/cluster.ts';
import type { RequestSpan } from '../../model/runs/run.ts';
import { unservedOf } from '../../model/traffic/tallies.ts';

const KEPT_SPANS = 2_000;
const SECOND_MS = 1_000;

/** A request counts for the second in which it was sent, and may be found to have failed so much later. */
const UNDECIDED_MS = 10_000;

/**
 * Adds the whole seconds that a frame knows, and corrects the latest ones; the same list when nothing is new. Before
 * `completeFrom`, `seconds` may lack the requests of earlier users.
 */
export function withRequests(
  spans: readonly RequestSpan[],
  seconds: readonly SecondTally[],
  now: number,
  completeFrom = 0,
): readonly RequestSpan[] {
  const known = spans.at(-1)?.to ?? 0;
  const openFrom = Math.min(known, Math.ceil(Math.max(completeFrom, now - UNDECIDED_MS) / SECOND_MS) * SECOND_MS);
  const open = seconds.filter(({ at }) => at >= openFrom && at + SECOND_MS <= now);
  const bad = new Set(open.filter((second) => unservedOf(second) > 0).map(({ at }) => at));
  const isKnown = ({ at }: SecondTally): boolean =>
    at < known && spans.findLast(({ from }) => from <= at)?.isBad === bad.has(at);
  if (open.every(isKnown)) return spans;
  const all = spans
    .slice(-KEPT_SPANS)
    .flatMap((span) => (span.to <= openFrom ? span : span.from < openFrom ? { ...span, to: openFrom } : []));
  for (const from of [...new Set(open.map(({ at }) => at))].sort((a, b) => a - b)) {
    const span = { from, to: from + SECOND_MS, isBad: bad.has(from) };
    const last = all.at(-1);
    if (last?.to === from && last.isBad === span.isBad) all[all.length - 1] = { ...span, from: last.from };
    else all.push(span);
  }
  return all;
}
