import { type ClusterOptions, choicesUpTo } from '../../engine/cluster.ts';
import { isFields } from '../../model/api/unvalidated.ts';
import type { Query } from '../../model/channel/query.ts';
import type { Run, RunActs, RunInput } from '../../model/runs/run.ts';
import type { History } from '../history/history.ts';
import { isBefore, type RecordedInput } from '../history/playhead.ts';
import { endingOf } from './ending.ts';
import { choicesToSave } from './saved-choices.ts';

const NO_SCRIPT = { name: '', inputs: [], end: { at: 0, after: 0 }, lastChoice: undefined };

export const savedInput = ({ at, after, input, refusal, failure, during, joins }: RecordedInput): RunInput => ({
  at,
  after,
  input,
  ...(refusal !== undefined && { refused: true }),
  ...((failure ?? during?.failure) !== undefined && { failed: true }),
  ...(joins && { joins }),
});

/** With the digest and a summary of its end, so that whoever replays it can tell whether it ends the same. */
export function wholeRunOf(history: History, options: ClusterOptions, sight?: object): Run {
  const end = history.playheadAt(Number.POSITIVE_INFINITY)?.cluster;
  return { ...runOf(history, options, sight), ...(end && { digest: end.digest(), ending: endingOf(end) }) };
}

/** The shown branch as a run; without a history, an empty one. The objects that `sight` names keep their names too. */
export function runOf(history: History | undefined, options: ClusterOptions, sight?: object): Run {
  const { inputs, end, name, lastChoice } = history?.script ?? NO_SCRIPT;
  const here = history?.cluster.position ?? end;
  // Where the engine stopped, no moment has been reached yet.
  const until = isBefore(end, here) ? here : end;
  const text = wordsOf([inputs.map(({ input }) => input), sight]).join(' ');
  const choices = choicesToSave(lastChoice, text, history?.cluster.kernel.choices.saved);
  const run = {
    format: 'orrery-run',
    version: 2,
    release: 2,
    name,
    options,
    inputs: inputs.map(savedInput),
    until,
    choices,
  } as const;
  return isBefore(here, end) ? { ...run, shown: here.at } : run;
}

/** A run in which nothing has been done. */
export const emptyRunOf = (options: ClusterOptions): Run => ({ ...runOf(undefined, options), name: 'main' });

/** The shown branch up to the shown moment, with no trace of what comes later. */
export function runUpToHere({ cluster, entered }: History, sight?: object): Run {
  const { last, saved = {} } = cluster.kernel.choices;
  const made = new Set(choicesUpTo(last).map(({ key }) => key));
  const loaded = Object.fromEntries(Object.entries(saved).filter(([key]) => made.has(key)));
  return {
    ...emptyRunOf(cluster.options),
    inputs: entered.map(savedInput),
    until: cluster.position,
    choices: choicesToSave(last, wordsOf([entered.map(({ input }) => input), sight]).join(' '), loaded),
    digest: cluster.digest(),
    ending: endingOf(cluster),
  };
}

/** What of the present branch, up to the shown moment, is news to somebody who knows so much. */
export function actsOf(known: Query & { ask: 'acts' }, branch: string, { entered, cluster }: History): RunActs {
  const from = known.branch === branch ? known.from : 0;
  const choices = from === 0 ? cluster.kernel.choices.saved : undefined;
  const inputs = entered.slice(from).map(savedInput);
  return { branch, options: cluster.options, ...(choices && { choices }), from, inputs };
}

/** Whatever in a value can refer to a random choice. A patch may have a name as a key, and a node port as a number. */
export function wordsOf(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(wordsOf);
  return isFields(value) ? wordsOf(Object.entries(value)) : [String(value ?? '')];
}
