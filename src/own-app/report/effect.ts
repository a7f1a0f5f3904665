/** What the same failures have cost after a change. */

import type { Change } from '../../model/drill/changes.ts';
import type { DrillReport } from '../../model/drill/protocol.ts';
import { costliestFirst, type DrillRow, lostIn } from '../../model/drill/rows.ts';
import type { FailureKind } from '../../model/drill/survey.ts';
import { allOf } from '../../words/lists.ts';
import { gainOf, type Trial, unfinishedIn } from './gain.ts';
import { kindsIn, type Namer } from './names.ts';
import type { Weakness } from './sightings.ts';
import { keysOf, lengthOf, TEXT, timeOf, when } from './words.ts';

export interface Effect {
  /** What was tried. */
  readonly text: string;
  /** The sentence of `text` that names the workloads without a change, if there are any. */
  readonly partly?: string;
  /** The loss before and after. */
  readonly measure: string;
  /** Only if that loss has fallen. `row` is the costliest run with the changes. */
  readonly fix?: { readonly changes: readonly Change[]; readonly row: DrillRow };
}

const WORDS = TEXT.effect;
const PATCHED: readonly Weakness[] = ['single', 'maybeState', 'together', 'surge', 'graceful', 'budget', 'deliberate'];

/** Undefined if no change was tried for these workloads. */
export function effectOf(
  { remedies, survey }: DrillReport,
  kind: FailureKind,
  weakness: Weakness,
  workloads: readonly string[],
  say: Namer,
): Effect | undefined {
  const isOwn = ({ workload }: Change): boolean => workloads.includes(workload);
  const tried = remedies.filter((one) => one.kind === kind && one.changes.some(isOwn));
  const remedy = tried.find(({ helps }) => helps) ?? tried[0];
  if (remedy === undefined || !PATCHED.includes(weakness)) return undefined;
  // Each rollout was tried on its own. Other failures were tried with all changes, so the numbers hold only for all of them.
  const changes = kind === 'rollout' ? remedy.changes.filter(isOwn) : remedy.changes;
  const changed = keysOf(changes);
  const isTried = ({ failure }: DrillRow): boolean => kind !== 'rollout' || changed.includes(failure.target);
  const names = allOf([...new Set(changes.map((one) => TEXT.remedy.kind[one.kind]))]);
  if (remedy.after === undefined) return { text: WORDS.unhealthy(names), measure: '' };
  const trial = { before: remedy.before.filter(isTried), after: remedy.after.filter(isTried), changed };
  const [row] = costliestFirst(trial.after);
  const gain = remedy.helps && gainOf(trial, survey);
  if (!gain || row === undefined) return { text: WORDS.useless(names), measure: '' };
  const others = workloads.filter((key) => !changed.includes(key));
  const partly = when(others.length, () => WORDS.partly(say.names(others, 1)));
  const text = [WORDS.tried({ changes: names }), ...partly, ...when(!changes.every(isOwn), () => WORDS.joint)];
  return { text: text.join(' '), partly: partly[0], measure: measureOf(trial, gain), fix: { changes, row } };
}

function measureOf({ before, after, changed }: Trial, gain: ReturnType<typeof gainOf>): string {
  if (gain === 'stuck') return TEXT.remedy.unfinished({ before: unfinishedIn(before), after: unfinishedIn(after) });
  if (gain === 'requests')
    return WORDS.lost({ failures: kindsIn(before), before: lostIn(before), after: lostIn(after) });
  const lengthIn = (rows: readonly DrillRow[]): string => {
    const down = rows.flatMap((row) => row.down).filter(({ workload }) => changed.includes(workload));
    return down.length > 0 ? lengthOf(down) : timeOf(0);
  };
  return WORDS.downtime({ before: lengthIn(before), after: lengthIn(after) });
}
