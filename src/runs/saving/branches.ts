/** The branches that are not shown, on their way into a saved run and back. */
import { createCluster } from '../../engine/cluster.ts';
import type { SavedChoices } from '../../model/protocol/choices.ts';
import type { BranchPlace, Run, SavedBranch } from '../../model/runs/run.ts';
import { type Branch, keptOnDemand } from '../history/branch.ts';
import type { History } from '../history/history.ts';
import { type RecordedInput, scriptOf } from '../history/playhead.ts';
import { withResult } from './resume-point.ts';
import { savedInput, wordsOf } from './run-of.ts';
import { choicesToSave } from './saved-choices.ts';

/** The run of the history's shown branch, with the others. */
export function withBranches(shownRun: Run, { branches, branch: shownId, setUpInputs }: History): Run {
  const run = setUpInputs > 0 ? { ...shownRun, setUp: setUpInputs } : shownRun;
  const shown = branches.find(({ id }) => id === shownId) as Branch;
  if (branches.length === 1) return run;
  const owners = new Map<RecordedInput, number>(shown.inputs.map((input) => [input, shown.id]));
  let before: SavedChoices = {};
  const others = branches
    .filter((branch) => branch !== shown)
    .map((branch): SavedBranch => {
      const shared = branch.inputs.findLastIndex((input) => owners.has(input)) + 1;
      const owner = owners.get(branch.inputs[shared - 1] as RecordedInput);
      const own = branch.inputs.slice(shared);
      for (const input of own) owners.set(input, branch.id);
      const choices = changesOf(before, choicesOf(branch));
      before = choicesOf(branch);
      return {
        ...placeOf(branch),
        name: branch.name,
        ...(owner !== undefined && { shares: { branch: owner, inputs: shared } }),
        inputs: own.map(savedInput),
        until: { at: branch.end.at, after: branch.end.after },
        choices,
      };
    });
  return { ...run, branches: { shown: placeOf(shown), others } };
}

/** Gives a history that has replayed the run its other branches. Each is replayed only when somebody goes there. */
export function addBranches(history: History, { options, branches, setUp = 0 }: Run): void {
  history.setUpInputs = setUp;
  if (branches === undefined) return;
  const inputsOf = new Map([[branches.shown.id, history.script.inputs]]);
  let before: SavedChoices = {};
  const others = branches.others.map((saved): Branch => {
    const { shares, name } = saved;
    const script = scriptOf(saved);
    const shared = shares ? (inputsOf.get(shares.branch)?.slice(0, shares.inputs) ?? []) : [];
    const inputs = [...shared, ...script.inputs.map(withResult)];
    inputsOf.set(saved.id, inputs);
    const choices = withChanges(before, saved.choices);
    before = choices;
    return {
      ...placeOf(saved),
      name,
      inputs,
      kept: [keptOnDemand({ ...history.beginning, cluster: () => createCluster(options, choices) })],
      end: script.end,
      lastChoice: undefined,
      savedChoices: choices,
      hasGaps: true,
      isUnseen: true,
    };
  });
  history.tree.addLoaded(branches.shown, others);
}

const placeOf = ({ id, parent, forkedAt }: BranchPlace): BranchPlace => ({
  id,
  ...(parent !== undefined && { parent }),
  forkedAt,
});

/** A branch that is not shown does not change, and it is saved every few seconds. */
const known = new WeakMap<Branch, { readonly end: Branch['end']; readonly choices: SavedChoices }>();

function choicesOf(branch: Branch): SavedChoices {
  const { inputs, end, lastChoice, savedChoices } = branch;
  const last = known.get(branch);
  if (last?.end === end) return last.choices;
  const choices = choicesToSave(lastChoice, wordsOf(inputs.map(({ input }) => input)).join(' '), savedChoices);
  known.set(branch, { end, choices });
  return choices;
}

function changesOf(before: SavedChoices, after: SavedChoices): SavedChoices {
  const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
  const changed = [...keys].filter((key) => JSON.stringify(before[key]) !== JSON.stringify(after[key]));
  return Object.fromEntries(changed.map((key) => [key, after[key] ?? {}]));
}

const withChanges = (before: SavedChoices, changes: SavedChoices): SavedChoices =>
  Object.fromEntries(Object.entries({ ...before, ...changes }).filter(([, values]) => Object.keys(values).length > 0));
