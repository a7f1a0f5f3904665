/**
 * A resume point lets a long run be opened without replaying it. It is a cache that only the build which wrote it may
 * read, and no stored format: whoever keeps one keeps the run too.
 */
import {
  type Choice,
  choicesUpTo,
  createCluster,
  hash32,
  linked,
  type Position,
  resumeCluster,
  type SimulatedCluster,
  type Snapshot,
} from '../../engine/cluster.ts';
import { loadedParts, type PartName, part, stopIfPartMissed } from '../../engine/kernel/parts.ts';
import type { Run, RunInput, RunRecord } from '../../model/runs/run.ts';
import type { Earlier, History } from '../history/history.ts';
import { isBefore, type RecordedInput, type Running } from '../history/playhead.ts';
import { wordsOf } from './run-of.ts';

interface ResumePoint {
  readonly snapshot: Snapshot;
  /** They define the snapshot's tables. */
  readonly parts: readonly PartName[];
  readonly choices: readonly Omit<Choice, 'previous'>[];
  /** How many inputs came before it. */
  readonly entered: number;
  /** A point fits only the branches that begin with the same inputs. */
  readonly hash: number;
  /** The indexes of those that have changed nothing. */
  readonly idle: readonly number[];
  /** Each names its input by its index. */
  readonly running: readonly (Omit<Running, 'input'> & { readonly index: number })[];
  /** With this the time before the point can still be shown, after a replay from the beginning. */
  readonly past?: { readonly beginning: Position; readonly workMs: number; readonly record: RunRecord };
}

/** A run that is replayed sooner is better off without a point, which has no messages for `why` to follow. */
const SLOW_REPLAY_MS = 2_000;

/**
 * Undefined in the past, and while an act waits for its outcome, which is a function and cannot be stored. With `record`,
 * the run keeps its past, and has a point only if it needs one. That of a large cluster would be too large.
 */
export function resumePointOf(history: History, record?: RunRecord): string | undefined {
  const { cluster, pending, script, beginning, workMs } = history;
  const running = pending.filter((one) => 'terminal' in one);
  if (history.isPast || running.length < pending.length) return undefined;
  if (record !== undefined && (workMs < SLOW_REPLAY_MS || history.isLarge)) return undefined;
  const point: ResumePoint = {
    snapshot: cluster.snapshot(),
    parts: loadedParts(),
    choices: choicesUpTo(cluster.kernel.choices.last).map(({ previous: _, ...choice }) => choice),
    entered: script.inputs.length,
    hash: hashOf(script.inputs),
    idle: script.inputs.flatMap(({ isVoid }, index) => (isVoid ? index : [])),
    running: running.map(({ input, ...rest }) => ({ ...rest, index: script.inputs.indexOf(input) })),
    ...(record && { past: { beginning, workMs, record } }),
  };
  return JSON.stringify(point);
}

interface Resumed {
  readonly cluster: SimulatedCluster;
  readonly earlier: Earlier;
  readonly record: RunRecord | undefined;
}

/** The run's cluster at the resume point. Undefined if the point is damaged, or does not lie on the run's way. */
export function resume(run: Run, text: string): Resumed | undefined {
  try {
    const { snapshot, parts, choices, entered, hash, idle, running, past } = parsed(run, text);
    for (const name of parts) part(name);
    parsedFor.delete(run);
    const before = run.inputs.slice(0, entered);
    if (before.length < entered || hashOf(before) !== hash) return undefined;
    const cluster = resumeCluster(snapshot, linked(choices), run.choices);
    if (isBefore(run.inputs[entered] ?? run.until, cluster.position)) return undefined;
    const inputs = before.map((input, index) => ({ ...withResult(input), isVoid: idle.includes(index) }));
    const commands = running.map(({ index, ...rest }) => ({ ...rest, input: inputs[index] as RecordedInput }));
    const first = (): SimulatedCluster => createCluster(run.options, run.choices);
    const reachable = past && { beginning: { ...past.beginning, cluster: first }, workMs: past.workMs };
    return { cluster, earlier: { inputs, running: commands, ...reachable }, record: past?.record };
  } catch {
    stopIfPartMissed();
    return undefined;
  }
}

/** Storing a run drops the undefined fields of an act, and may put the others in another order. */
const hashOf = (inputs: readonly RunInput[]): number =>
  hash32(
    inputs.map(({ at, after, input }) => `${at} ${after} ${wordsOf(JSON.parse(JSON.stringify(input))).sort()}`).join(),
  );

/** `resume` is called again for each part that it has to wait for. */
const parsedFor = new WeakMap<Run, ResumePoint>();

function parsed(run: Run, text: string): ResumePoint {
  const point: ResumePoint = parsedFor.get(run) ?? JSON.parse(text);
  parsedFor.set(run, point);
  return point;
}

/** A saved run says only that an input has failed, and not why. */
export const withResult = (input: RunInput): RecordedInput => ({
  ...input,
  ...(input.refused && { refusal: '' }),
  ...(input.failed && { failure: { why: '', isLineFailed: true } }),
});
