import type { Pod, PodDisruptionBudget } from '../../../model/api/generated/types.ts';
import { selects } from '../../../model/api/selectors.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import type { Candidate, Preemption } from '../../../model/views/scheduler.ts';
import { timeOf } from '../../api/time.ts';
import { isEmptySelector } from '../../api/validation/labels.ts';
import { type PlacedPod, podKeyOf } from '../../scheduling/cache.ts';
import type { Cycle, FilterStatus } from '../../scheduling/framework.ts';
import type { Trial } from '../../scheduling/trial.ts';
import { type Diagnosis, fitErrorMessage } from './fit-error.ts';

/** What came of looking for victims. */
export interface PostFilter {
  /** Why preemption does not help; empty when there are victims. */
  readonly message: string;
  readonly preemption?: Preemption;
  /** The node that the pod waits for from now on, '' for none; absent when that stays as it is. */
  readonly nominated?: string;
}

export const PREEMPTED = 'PreemptionByScheduler';
const PREFIX = 'preemption:';
const status = (reason: string): FilterStatus => ({
  plugin: 'DefaultPreemption',
  reasons: [reason],
  isResolvable: false,
});
const NO_VICTIMS = status('No preemption victims found for incoming pod');
const NOT_HELPFUL = status('Preemption is not helpful for scheduling');
const MIN_CANDIDATES = 100;
/** Candidates that a decision keeps beside the chosen one. */
const OTHERS_KEPT = 5;

/**
 * Looks for the node where removing pods of lower priority makes room and does the least harm.
 * Source: pkg/scheduler/framework/preemption/preemption.go, plugins/defaultpreemption/default_preemption.go
 */
export function preempt(cycle: Cycle, diagnosis: Diagnosis, trial: Trial, random: () => number): PostFilter {
  const { priority = 0, preemptionPolicy } = cycle.pod.spec;
  if (preemptionPolicy === 'Never') return { message: `${PREFIX} not eligible due to preemptionPolicy=Never.` };
  const slots = diagnosis.refusedSlots.filter((_, i) => diagnosis.refusals[i]!.isResolvable);
  if (waitsForVictims(cycle, slots))
    return { message: `${PREFIX} not eligible due to a terminating pod on the nominated node.` };
  const { found, refusals } = cycle.cache.hasPriorityBelow(priority)
    ? dryRun(cycle, slots, trial, random)
    : { found: [], refusals: slots.map(() => NO_VICTIMS) };
  const [chosen, ...others] = found.sort(byHarm).map(({ candidate }) => candidate);
  if (chosen)
    return {
      message: '',
      nominated: chosen.node,
      preemption: { ...chosen, priority, others: others.slice(0, OTHERS_KEPT) },
    };
  const why = fitErrorMessage({ ...diagnosis, preFilterStatus: undefined, refusals, absentStatus: NOT_HELPFUL }, '');
  return { message: `${PREFIX} ${why}`, nominated: '' };
}

/** The end of the FailedScheduling sentence, from all PostFilter plugins. DynamicResources runs before preemption. */
export function postFilterMessage({ message, preemption }: PostFilter, version: string | undefined): string {
  if (!hasFeature(version, 'PreemptionMessage'))
    return preemption ? '' : `no new claims to deallocate${message && `, ${message}`}`;
  if (preemption === undefined) return message;
  return `${PREFIX} found a potential placement for pod on node ${preemption.node}, preempting ${preemption.victims.length} victims`;
}

/** Room is being made for it already. */
function waitsForVictims({ cache, pod }: Cycle, slots: readonly number[]): boolean {
  const nomination = cache.nominations.get(podKeyOf(pod));
  if (nomination === undefined || !slots.includes(cache.slotOf(nomination.node) ?? -1)) return false;
  const isLeaving = (other: PlacedPod): boolean =>
    other.isTerminating &&
    other.priority < (pod.spec.priority ?? 0) &&
    other.pod.status?.conditions?.some(({ reason }) => reason === PREEMPTED) === true;
  return nomination.deleting > 0 || [...cache.placedPodsOn(nomination.node)].some(isLeaving);
}

interface Found {
  readonly candidate: Candidate;
  /** Compared one after the other; less is better. */
  readonly harm: readonly number[];
}

/** A large cluster is searched from a random place, until a tenth of it would do and one of those breaks no budget. */
function dryRun(
  cycle: Cycle,
  slots: readonly number[],
  trial: Trial,
  random: () => number,
): { found: Found[]; refusals: FilterStatus[] } {
  const enough = Math.max(MIN_CANDIDATES, Math.trunc(slots.length / 10));
  const offset = slots.length > enough ? Math.floor(random() * slots.length) : 0;
  const found: Found[] = [];
  const refusals: FilterStatus[] = [];
  let isAnyGentle = false;
  for (let i = 0; i < slots.length && !(isAnyGentle && found.length >= enough); i++) {
    const result = victimsOn(cycle, slots[(offset + i) % slots.length]!, trial);
    if ('reasons' in result) refusals.push(result);
    else {
      found.push(result);
      isAnyGentle ||= result.harm[0] === 0;
    }
  }
  return { found, refusals };
}

/** Takes every lower pod off the node, then puts back each that can stay: first those under a budget, the important ones first. */
function victimsOn({ cache, pod }: Cycle, slot: number, trial: Trial): Found | FilterStatus {
  const node = cache.nameOf(slot);
  const lower = [...cache.placedPodsOn(node)]
    .filter(({ priority }) => priority < (pod.spec.priority ?? 0))
    .sort(byImportance);
  if (lower.length === 0) return NO_VICTIMS;
  for (const other of lower) cache.detach(other);
  const refusal = trial(slot);
  if (refusal) {
    for (const other of lower) cache.attach(other, slot);
    return refusal;
  }
  const guarded = beyondBudgets(lower, cache.budgets.values());
  const gone: PlacedPod[] = [];
  for (const other of [...guarded, ...lower.filter((one) => !guarded.includes(one))]) {
    cache.attach(other, slot);
    if (trial(slot) === undefined) continue;
    cache.detach(other);
    gone.push(other);
  }
  for (const other of gone) cache.attach(other, slot);
  const [highest] = gone.sort(byImportance);
  if (highest === undefined) return NO_VICTIMS;
  const victims = gone.map((one) => ({ pod: one.key, priority: one.priority, breaksBudget: guarded.includes(one) }));
  // Every priority is made positive, so that fewer victims weigh less.
  const sum = gone.reduce((total, { priority }) => total + priority + 2 ** 31, 0);
  const broken = victims.filter(({ breaksBudget }) => breaksBudget).length;
  return { candidate: { node, victims }, harm: [broken, highest.priority, sum, gone.length, -startOf(highest.pod)] };
}

/** The pods that are one too many for a PodDisruptionBudget, if they go in this order. */
function beyondBudgets(pods: readonly PlacedPod[], budgets: Iterable<PodDisruptionBudget>): PlacedPod[] {
  const beyond = [...budgets].flatMap(({ metadata: { namespace }, spec: { selector }, status }) => {
    if (selector === undefined || isEmptySelector(selector)) return [];
    const covered = pods.filter(
      ({ pod: { metadata } }) =>
        metadata.namespace === namespace &&
        selects(selector, metadata.labels) &&
        status?.disruptedPods?.[metadata.name] === undefined,
    );
    return covered.slice(status?.disruptionsAllowed ?? 0);
  });
  return pods.filter((pod) => beyond.includes(pod));
}

const startOf = (pod: Pod): number => timeOf(pod.status?.startTime) ?? Number.MAX_SAFE_INTEGER;

function byImportance(a: PlacedPod, b: PlacedPod): number {
  return b.priority - a.priority || startOf(a.pod) - startOf(b.pod) || (a.key < b.key ? -1 : 1);
}

function byHarm(a: Found, b: Found): number {
  const at = a.harm.findIndex((value, i) => value !== b.harm[i]);
  return at < 0 ? 0 : a.harm[at]! - b.harm[at]!;
}
