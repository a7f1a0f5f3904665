import { perform, type SimulatedCluster } from '../engine/cluster.ts';
import type { Outcome } from '../model/protocol/act.ts';

const APPLIED_WITHIN_MS = 5_000;

/** What applying a manifest would give now, with the lines that the results are about. */
export function tryApply(cluster: SimulatedCluster, text: string): Outcome {
  const copy = cluster.fork();
  const take = perform(copy, { act: 'apply', text });
  if (typeof take !== 'function') return take;
  for (const end = copy.now + APPLIED_WITHIN_MS; copy.now < end; ) {
    copy.advanceTo(copy.now + 50);
    const outcome = take(copy);
    if (outcome !== undefined) return outcome;
  }
  return {};
}
