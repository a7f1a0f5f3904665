import type { Job, Pod } from '../../../../model/api/generated/types.ts';
import { BURST_REPLICAS } from '../pod-control.ts';
import { podsToDelete } from '../pod-ranking.ts';
import { failuresOfIndex, finishedAt, indexOf, newPod } from './pods.ts';
import type { Failures } from './state.ts';
import { isIndexed, type Tally } from './tally.ts';

/** What to do about the pods of a Job that goes on. */
export interface Changes {
  readonly surplus?: readonly Pod[];
  readonly create?: readonly object[];
  /** Pods are missing, and their back-off lasts so much longer. */
  readonly waitMs?: number;
}

const FIRST_BACKOFF_MS = 10_000;
const MAX_BACKOFF_MS = 600_000;

/** As many pods as are allowed and still needed. Source: pkg/controller/job/job_controller.go (manageJob) */
export function manage(job: Job, tally: Tally, now: number): Changes {
  const wanted = wantedActive(job, tally);
  const surplus = surplusOf(job, tally.active, wanted, now);
  if (surplus.length > 0) return { surplus: surplus.slice(0, BURST_REPLICAS) };
  const present = job.spec.podReplacementPolicy === 'Failed' ? [...tally.active, ...tally.terminating] : tally.active;
  const missing = Math.min(wanted - present.length, BURST_REPLICAS);
  if (missing <= 0) return {};
  const waitMs = job.spec.backoffLimitPerIndex === undefined ? backoffLeft(tally.failures, now) : 0;
  if (waitMs > 0) return { waitMs };
  if (!isIndexed(job)) return { create: new Array<object>(missing).fill(newPod(job)) };
  const waitOf = (index: number): number => {
    const keeper = tally.keepers.get(index);
    if (keeper === undefined) return 0;
    const { counted, ignored } = failuresOfIndex(job, keeper);
    return backoffLeft({ count: counted + ignored, lastAt: finishedAt(keeper) }, now);
  };
  const indexes = pendingIndexes(job, tally, present, missing);
  const due = indexes.filter((index) => waitOf(index) <= 0);
  if (due.length === 0 && indexes.length > 0) return { waitMs: Math.min(...indexes.map(waitOf)) };
  return { create: due.map((index) => newPod(job, index, tally.keepers.get(index))) };
}

function wantedActive({ spec: { suspend, completions, parallelism = 1 } }: Job, { succeeded, active }: Tally): number {
  if (suspend) return 0;
  // Without completions the pods share a queue of work: one that ends well has found it empty.
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism;
  return Math.max(0, Math.min(parallelism, completions - succeeded));
}

/** Pods whose index is not wanted or is taken, and then those that have come least far. */
function surplusOf(job: Job, active: readonly Pod[], wanted: number, now: number): Pod[] {
  const taken = new Set<number>();
  const kept: Pod[] = [];
  const surplus: Pod[] = [];
  for (const pod of active) {
    const index = isIndexed(job) ? indexOf(pod) : undefined;
    const isMisplaced = index !== undefined && (taken.has(index) || index >= (job.spec.completions ?? 0));
    (isMisplaced ? surplus : kept).push(pod);
    if (index !== undefined) taken.add(index);
  }
  return kept.length > wanted ? [...surplus, ...podsToDelete(kept, [], kept.length - wanted, now)] : surplus;
}

/** The lowest indexes that neither have a pod nor are over. */
function pendingIndexes({ spec }: Job, tally: Tally, present: readonly Pod[], count: number): number[] {
  const taken = new Set(present.map(indexOf));
  const over = new Map([...tally.succeededIndexes, ...tally.failedIndexes]);
  const found: number[] = [];
  for (let index = 0; index < (spec.completions ?? 0) && found.length < count; index++) {
    const last = over.get(index);
    if (last !== undefined) index = last;
    else if (!taken.has(index)) found.push(index);
  }
  return found;
}

function backoffLeft({ count, lastAt }: Failures, now: number): number {
  return count === 0 ? 0 : lastAt + Math.min(FIRST_BACKOFF_MS * 2 ** (count - 1), MAX_BACKOFF_MS) - now;
}
