/**
 * A resume point lets a long run be opened without replaying it. It is a cache that only the build which wrote it may
 * read, and no stored format: whoever keeps one keeps the run too.
 */
import {
  type Choice,
  choicesUpTo,
  linked,
  resumeCluster,
  type SimulatedCluster,
  type Snapshot,
} from '../../engine/cluster.ts';
import { loadedParts, type PartName, part, stopIfPartMissed } from '../../engine/kernel/parts.ts';
import type { Run, RunInput } from '../../model/runs/run.ts';
import type { Earlier, History } from '../history/history.ts';
import { isBefore, type RecordedInput, type Running } from '../history/playhead.ts';

interface ResumePoint {
  readonly snapshot: Snapshot;
  /** They define the snapshot's tables. */
  readonly parts: readonly PartName[];
  readonly choices: readonly Omit<Choice, 'previous'>[];
  /** How many inputs came before it. */
  readonly entered: number;
  /** Each names its input by its index. */
  readonly running: readonly (Omit<Running, 'input'> & { readonly index: number })[];
}

/** Undefined in the past, and while an act waits for its outcome, which is a function and cannot be stored. */
export function resumePointOf(history: History): string | undefined {
  const { cluster, pending, script } = history;
  const running = pending.filter((one) => 'terminal' in one);
  if (history.isPast || running.length < pending.length) return undefined;
  const point: ResumePoint = {
    snapshot: cluster.snapshot(),
    parts: loadedParts(),
    choices: choicesUpTo(cluster.kernel.choices.last).map(({ previous: _, ...choice }) => choice),
    entered: script.inputs.length,
    running: running.map(({ input, ...rest }) => ({ ...rest, index: script.inputs.indexOf(input) })),
  };
  return JSON.stringify(point);
}

/** The run's cluster at the resume point. Undefined if the point is damaged or lies beyond the run's end. */
export function resume(run: Run, text: string): { cluster: SimulatedCluster; earlier: Earlier } | undefined {
  try {
    const { snapshot, parts, choices, entered, running } = parsed(text);
    for (const name of parts) part(name);
    const cluster = resumeCluster(snapshot, linked(choices), run.choices);
    if (entered > run.inputs.length || isBefore(run.inputs[entered] ?? run.until, cluster.position)) return undefined;
    const inputs = run.inputs.slice(0, entered).map(withResult);
    const commands = running.map(({ index, ...rest }) => ({ ...rest, input: inputs[index] as RecordedInput }));
    lastParsed = undefined;
    return { cluster, earlier: { inputs, running: commands } };
  } catch {
    stopIfPartMissed();
    return undefined;
  }
}

/** `resume` is called again for each part that it has to wait for. */
let lastParsed: { readonly text: string; readonly point: ResumePoint } | undefined;

function parsed(text: string): ResumePoint {
  if (lastParsed?.text !== text) lastParsed = { text, point: JSON.parse(text) };
  return lastParsed.point;
}

/** A saved run says only that an input has failed, and not why. */
const withResult = (input: RunInput): RecordedInput => ({
  ...input,
  ...(input.refused && { refusal: '' }),
  ...(input.failed && { failure: { why: '', isLineFailed: true } }),
});
