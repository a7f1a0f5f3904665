import type { Pod } from '../../../model/api/generated/types.ts';
import type { SchedulerCache } from '../../scheduling/cache.ts';
import type { Profile } from '../../scheduling/config.ts';
import type { Cycle, Feasible, FilterStatus, Plugin } from '../../scheduling/framework.ts';
import type { NodeVerdicts } from '../../scheduling/placement-verdicts.ts';
import { refusalsForNominees, trialOf } from '../../scheduling/trial.ts';
import type { DecisionTable, ScoreColumn } from './decision.ts';
import { type Diagnosis, fitErrorMessage, NO_NODES } from './fit-error.ts';
import { type PostFilter, postFilterMessage, preempt } from './preemption.ts';

export interface Attempt extends Omit<PostFilter, 'message'> {
  /** The chosen node; undefined when no node would do. */
  readonly node: string | undefined;
  /** Text of FailedScheduling. */
  readonly message: string | undefined;
  /** Plugins that refused: events that they wait for bring the pod back. */
  readonly refusedBy: readonly string[];
  /** Where the next cycle begins to look. */
  readonly nextStartIndex: number;
  /** Undefined when it was not asked for. */
  readonly table: DecisionTable | undefined;
}

const MIN_FEASIBLE_NODES = 100;
const MIN_PERCENTAGE = 5;

/** Lets a saved run take another node than the drawn one, if that node has the best total too. */
type SettleTie = (drawn: string, isAsGood: (node: string) => boolean) => string;

/**
 * One scheduling cycle: filter, score, normalise, weigh, select. `random` is drawn from only when several nodes share
 * the best total. `isDetailed` keeps every verdict and score, which costs more than the rest in a large cluster.
 * Source: pkg/scheduler/schedule_one.go
 */
export function schedule(
  cache: SchedulerCache,
  profile: Profile,
  pod: Pod,
  startIndex: number,
  random: () => number,
  isDetailed: boolean,
  settleTie?: SettleTie,
): Attempt {
  const total = cache.nodeCount;
  if (total === 0) {
    const table = { refused: [], refusals: [], passed: [], scores: [] };
    return { node: undefined, message: NO_NODES, refusedBy: [], nextStartIndex: startIndex, table };
  }
  const cycle: Cycle = { cache, pod, shape: cache.shapes.of(pod) };
  const held = refusalsForNominees(cycle, profile);
  const preFilter = runPreFilters(cycle, profile);
  if (preFilter.status) return refusedOutright(cycle, preFilter.status, startIndex);

  const found = findFeasible(cycle, profile, preFilter, held, startIndex);
  const { feasible, processed, refusedSlots, refusals } = found;
  // A nominated node is tried outside the round, which then does not move on.
  const nextStartIndex = (startIndex + processed) % total;
  if (feasible.count === 0) {
    const diagnosis = {
      total,
      preFilterStatus: undefined,
      refusedSlots,
      refusals,
      absentStatus: preFilter.absentStatus,
    };
    return { ...nothingFits(cycle, profile, diagnosis, random), nextStartIndex };
  }
  const scores: ScoreColumn[] | undefined = isDetailed ? [] : undefined;
  const best = feasible.count === 1 ? 0 : select(cycle, profile, found, random, scores, settleTie);
  const table = scores && {
    refused: names(cache, found.refusedSlots, found.refusedSlots.length),
    refusals: found.refusals,
    absentStatus: preFilter.absentStatus,
    passed: names(cache, feasible.slots, feasible.count),
    scores,
  };
  return { node: cache.nameOf(feasible.slots[best]!), message: undefined, refusedBy: [], nextStartIndex, table };
}

/**
 * How many nodes that pass are enough: all of them below 100, else a share that shrinks as the cluster grows.
 * Source: pkg/scheduler/schedule_one.go (numFeasibleNodesToFind)
 */
export function numFeasibleNodesToFind(nodes: number, percentageOfNodesToScore: number): number {
  if (nodes < MIN_FEASIBLE_NODES) return nodes;
  const adaptive = Math.max(MIN_PERCENTAGE, 50 - Math.trunc(nodes / 125));
  const percentage = percentageOfNodesToScore === 0 ? adaptive : percentageOfNodesToScore;
  if (percentage >= 100) return nodes;
  return Math.max(MIN_FEASIBLE_NODES, Math.trunc((nodes * percentage) / 100));
}

interface PreFilterOutcome {
  readonly status?: FilterStatus;
  /** The only nodes that may be looked at. */
  readonly nodeNames?: ReadonlySet<string>;
  readonly absentStatus?: FilterStatus;
  readonly skipped: readonly Plugin[];
}

function runPreFilters(cycle: Cycle, { preFilters }: Profile): PreFilterOutcome {
  const skipped: Plugin[] = [];
  const limiting: string[] = [];
  let nodeNames: ReadonlySet<string> | undefined;
  for (const plugin of preFilters) {
    const result = plugin.preFilter!(cycle);
    if (result === undefined) continue;
    if (result === 'skip') {
      skipped.push(plugin);
      continue;
    }
    if ('status' in result) return { status: result.status, skipped };
    limiting.push(plugin.name);
    const before = nodeNames;
    nodeNames = before === undefined ? result.nodeNames : new Set([...before].filter((n) => result.nodeNames.has(n)));
    if (nodeNames.size === 0) return { status: unsatisfied(limiting), skipped };
  }
  if (nodeNames === undefined) return { skipped };
  const absentStatus: FilterStatus = {
    plugin: limiting[0]!,
    reasons: [`node(s) didn't satisfy plugin(s) [${limiting.join(' ')}]`],
    isResolvable: false,
  };
  return { nodeNames, absentStatus, skipped };
}

function unsatisfied(plugins: readonly string[]): FilterStatus {
  const reason =
    plugins.length === 1
      ? `node(s) didn't satisfy plugin ${plugins[0]}`
      : `node(s) didn't satisfy plugin(s) [${plugins.join(' ')}] simultaneously`;
  return { plugin: plugins[0]!, reasons: [reason], isResolvable: false };
}

interface Found {
  readonly feasible: Feasible;
  readonly refusedSlots: readonly number[];
  readonly refusals: readonly FilterStatus[];
  readonly processed: number;
  readonly verdicts: NodeVerdicts;
}

/** Room for the nodes and the scores of one cycle. Typed arrays of this size live outside the heap, and are slow to make. */
let foundSlots = new Int32Array(0);
let totalScores = new Float64Array(0);
let pluginScores = new Float64Array(0);

function findFeasible(
  cycle: Cycle,
  profile: Profile,
  preFilter: PreFilterOutcome,
  held: ReadonlyMap<number, FilterStatus> | undefined,
  startIndex: number,
): Found {
  const { cache, pod, shape } = cycle;
  const { verdicts: known, scores, percentageOfNodesToScore } = profile;
  const filters = known.trailing.filter((plugin) => !preFilter.skipped.includes(plugin));
  const verdicts = preFilter.nodeNames ? known.passing(shape.placement) : known.for(shape.placement);
  const refusedSlots: number[] = [];
  const refusals: FilterStatus[] = [];

  const nominated = cache.slotOf(pod.status?.nominatedNodeName ?? '');
  if (
    nominated !== undefined &&
    !held?.has(nominated) &&
    refusalOf(cycle, filters, verdicts, nominated) === undefined
  ) {
    const feasible = { slots: Int32Array.of(nominated), count: 1 };
    return { feasible, refusedSlots, refusals, processed: 0, verdicts };
  }

  const order = preFilter.nodeNames ? slotsNamed(cache, preFilter.nodeNames) : cache.slotsInOrder();
  const total = order.length;
  const wanted = scores.length === 0 ? 1 : numFeasibleNodesToFind(total, percentageOfNodesToScore);
  if (foundSlots.length < total) foundSlots = new Int32Array(cache.capacity);
  const slots = foundSlots;
  const { usageGeneration } = cache;
  const passedAt = verdicts.passedAt(cache, shape.localKey);
  const others = filters.filter(({ isLocal }) => !isLocal);
  let count = 0;
  let position = total > 0 ? startIndex % total : 0;
  for (let i = 0; i < total && count < wanted; i++) {
    const slot = order[position]!;
    if (++position === total) position = 0;
    // A node that has not changed since it passed has to be shown only to the filters whose verdicts are not kept.
    const isUnchanged = passedAt[slot] === usageGeneration[slot];
    const status =
      held?.get(slot) ?? (isUnchanged ? firstRefusal(cycle, others, slot) : refusalOf(cycle, filters, verdicts, slot));
    if (status === undefined) {
      passedAt[slot] = usageGeneration[slot]!;
      slots[count++] = slot;
    } else {
      refusedSlots.push(slot);
      refusals.push(status);
    }
  }
  return { feasible: { slots, count }, refusedSlots, refusals, processed: count + refusals.length, verdicts };
}

/** What the first plugin that refuses the node says. */
function refusalOf(
  cycle: Cycle,
  filters: readonly Plugin[],
  verdicts: NodeVerdicts,
  slot: number,
): FilterStatus | undefined {
  return verdicts.at(cycle.cache, slot) ?? firstRefusal(cycle, filters, slot);
}

function firstRefusal(cycle: Cycle, filters: readonly Plugin[], slot: number): FilterStatus | undefined {
  let status: FilterStatus | undefined;
  for (let i = 0; status === undefined && i < filters.length; i++) {
    const plugin = filters[i]!;
    status = plugin.filter
      ? plugin.filter(cycle, slot)
      : plugin.check!(cycle.shape.placement, cycle.cache.nodes[slot]!);
  }
  return status;
}

function slotsNamed(cache: SchedulerCache, nodeNames: ReadonlySet<string>): Int32Array {
  const slots: number[] = [];
  for (const name of nodeNames) {
    const slot = cache.slotOf(name);
    if (slot !== undefined) slots.push(slot);
  }
  return Int32Array.from(slots);
}

/** The index of the chosen node among the feasible ones; fills `columns` when it is given. */
function select(
  cycle: Cycle,
  { scores, preScores, localScores }: Profile,
  { feasible, verdicts }: Found,
  random: () => number,
  columns: ScoreColumn[] | undefined,
  settleTie: SettleTie | undefined,
): number {
  const { count, slots } = feasible;
  if (totalScores.length < count) {
    totalScores = new Float64Array(cycle.cache.capacity);
    pluginScores = new Float64Array(cycle.cache.capacity);
  }
  const totals = totalScores;
  const column = pluginScores;
  if (columns) totals.fill(0, 0, count);
  else localScores.fill(cycle, feasible, totals, column);
  for (const { plugin, weight } of scores) {
    // Without a table, a score that is the same for all nodes does not matter.
    if (!columns && (plugin.isLocal || (plugin.weigh && !verdicts.weighing.has(plugin)))) continue;
    if (plugin.preScore && preScores.has(plugin.name) && !plugin.preScore(cycle, feasible)) continue;
    const weighed = verdicts.weights.get(plugin.name);
    if (weighed) for (let i = 0; i < count; i++) column[i] = weighed[slots[i]!]!;
    else plugin.score!(cycle, feasible, column);
    const raw = columns && listOf(column, count);
    plugin.normalize?.(cycle, feasible, column);
    for (let i = 0; i < count; i++) totals[i]! += column[i]! * weight;
    const normalized = plugin.normalize && columns && listOf(column, count);
    if (raw) columns.push({ plugin: plugin.name, weight, raw, normalized });
  }
  const drawn = indexOfBest(totals, count, random);
  if (settleTie === undefined) return drawn;
  const nameAt = (index: number): string => cycle.cache.nameOf(slots[index]!);
  const indexOf = (node: string): number =>
    totals.findIndex((total, i) => i < count && total === totals[drawn] && nameAt(i) === node);
  const node = settleTie(nameAt(drawn), (other) => indexOf(other) >= 0);
  return node === nameAt(drawn) ? drawn : indexOf(node);
}

/** `Array.from` takes thirty times as long. */
function listOf(column: Float64Array, count: number): number[] {
  const list = new Array<number>(count);
  for (let i = 0; i < count; i++) list[i] = column[i]!;
  return list;
}

/**
 * The index of the largest total, by lot among equals. Which of them v1.35 takes depends on how its sixteen filter
 * workers were interleaved, so a seeded lot is the honest model.
 */
function indexOfBest(totals: Float64Array, count: number, random: () => number): number {
  let best = 0;
  let most = totals[0]!;
  let ties = 1;
  for (let i = 1; i < count; i++) {
    const total = totals[i]!;
    if (total > most) {
      best = i;
      most = total;
      ties = 0;
    }
    // Without a branch, because ties come at random.
    ties += Number(total === most);
  }
  if (ties === 1) return best;
  for (let skip = Math.floor(random() * ties); skip > 0; ) skip -= Number(totals[++best] === most);
  return best;
}

/**
 * DynamicResources has not had its PreFilter then, and its PostFilter fails with these two words before preemption is tried.
 * Source: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go (getStateData)
 */
const NO_CYCLE_STATE = 'not found';

function refusedOutright(cycle: Cycle, status: FilterStatus, nextStartIndex: number): Attempt {
  const total = cycle.cache.nodeCount;
  const diagnosis = { total, preFilterStatus: status, refusedSlots: [], refusals: [], absentStatus: status };
  const table = { refused: [], refusals: [], absentStatus: status, passed: [], scores: [] };
  const message = fitErrorMessage(diagnosis, NO_CYCLE_STATE);
  return { node: undefined, message, refusedBy: [status.plugin], nextStartIndex, table };
}

function nothingFits(
  cycle: Cycle,
  profile: Profile,
  diagnosis: Diagnosis,
  random: () => number,
): Omit<Attempt, 'nextStartIndex'> {
  const { refusedSlots, refusals, absentStatus } = diagnosis;
  const refusedBy = new Set(refusals.map(({ plugin }) => plugin));
  if (absentStatus) refusedBy.add(absentStatus.plugin);
  const refused = names(cycle.cache, refusedSlots, refusedSlots.length);
  const postFilter = profile.preempts ? preempt(cycle, diagnosis, trialOf(cycle, profile), random) : { message: '' };
  return {
    ...postFilter,
    node: undefined,
    message: fitErrorMessage(diagnosis, postFilterMessage(postFilter, profile.version)),
    refusedBy: [...refusedBy].sort(),
    table: { refused, refusals, absentStatus, passed: [], scores: [] },
  };
}

function names(cache: SchedulerCache, slots: ArrayLike<number>, count: number): string[] {
  const found = new Array<string>(count);
  for (let i = 0; i < count; i++) found[i] = cache.nameOf(slots[i]!);
  return found;
}
