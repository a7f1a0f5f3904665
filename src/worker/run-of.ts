import type { ClusterOptions } from '../engine/cluster.ts';
import { digestOf } from './digest.ts';
import type { History } from './history.ts';
import { isBefore } from './playhead.ts';
import type { Run } from './protocol.ts';

const NO_SCRIPT = { name: '', inputs: [], end: { at: 0, after: 0 } };

/** With the digest of its end, so that who replays it can tell whether it is the same. */
export function wholeRunOf(history: History, options: ClusterOptions): Run {
  const end = history.playheadAt(Number.POSITIVE_INFINITY)?.cluster;
  return runOf(history, options, end && digestOf(end));
}

/** The shown branch as a run; without a history, an empty one. */
export function runOf(history: History | undefined, options: ClusterOptions, digest?: string): Run {
  const { inputs, end, name } = history?.script ?? NO_SCRIPT;
  const here = history?.cluster.position ?? end;
  // Where the engine stopped, no moment has been reached yet.
  const until = isBefore(end, here) ? here : end;
  const entered = inputs.map(({ at, after, input, refusal }) => ({
    at,
    after,
    input,
    ...(refusal !== undefined && { refused: true }),
  }));
  const run = { format: 'orrery-run', version: 2, name, options, inputs: entered, until } as const;
  const shown = isBefore(here, end) ? { shown: here.at } : {};
  return { ...run, ...shown, ...(digest !== undefined && { digest }) };
}
