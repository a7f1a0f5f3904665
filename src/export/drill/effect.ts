/** What a tried change has done for some workloads, and what it has left as it was. */
import {
  type Change,
  costliestFirst,
  type DrillRow,
  LEAST_GAIN,
  LONGEST_SECONDS,
  lostIn,
  outageOf,
  type Remedy,
} from '../../model/drill.ts';
import { BRIEF_SECONDS } from './outcomes.ts';
import type { Sentences } from './sentences.ts';
import { keysOf, lengthOf, rounded, TEXT, timeOf, when, worstOf } from './words.ts';

export interface Effect {
  readonly text: string;
  readonly changes: readonly Change[];
  /** The costliest run with the changes. */
  readonly row: DrillRow;
}

const WORDS = TEXT.effect;

/** Undefined unless the runs show a gain for these workloads. */
export function effectOf(remedy: Remedy, workloads: readonly string[], say: Sentences): Effect | undefined {
  const changes = remedy.changes.filter(({ workload }) => workloads.includes(workload));
  const changed = keysOf(changes);
  // The rollouts of other workloads were tried on their own.
  const own = (rows: readonly DrillRow[] = []): DrillRow[] =>
    rows.filter(({ failure }) => failure.kind !== 'rollout' || changed.includes(failure.target));
  const [before, after] = [own(remedy.before), own(remedy.after)];
  const [row] = costliestFirst(after);
  const gain = remedy.helps && row && gainOf(before, after, changed, say);
  if (!gain) return undefined;
  const about = { changes: say.kindsOfChange(changes), names: say.names(changed, 3), gain };
  const isNamed = changed.length === workloads.length || gain.includes('`');
  const text = [(isNamed ? WORDS.tested : WORDS.testedOn)(about), ...restOf(after, say)].join(' ');
  return { text, changes, row };
}

function gainOf(
  before: readonly DrillRow[],
  after: readonly DrillRow[],
  changed: readonly string[],
  say: Sentences,
): string | undefined {
  const downIn = (rows: readonly DrillRow[]) =>
    worstOf(rows.flatMap(({ down }) => down.filter(({ workload }) => changed.includes(workload))));
  const blockedIn = (rows: readonly DrillRow[]): number =>
    rows.filter(({ unfinished }) => unfinished === 'blocked').length;
  const [was, is] = [downIn(before), downIn(after)];
  const about = (keys: readonly string[]) => ({ names: say.names(keys, 3), count: keys.length });
  const saved = keysOf(was).filter((key) => !keysOf(is).includes(key));
  const longest = (all: typeof was): number => Math.max(0, ...all.map(({ seconds }) => seconds));
  if (blockedIn(after) < blockedIn(before))
    return WORDS.unblocked({ before: blockedIn(before), after: blockedIn(after) });
  if (saved.length > 0) return WORDS.stayUp({ ...about(saved), kind: before[0]?.failure.kind ?? '' });
  if (longest(is) < (1 - LEAST_GAIN) * longest(was))
    return WORDS.shorter({ ...about(keysOf(is)), before: lengthOf(was), after: lengthOf(is) });
  return lostIn(after) < (1 - LEAST_GAIN) * lostIn(before)
    ? WORDS.fewer({ before: rounded(lostIn(before)), after: rounded(lostIn(after)) })
    : undefined;
}

/** A gain for some workloads must not read as if users were safe. */
function restOf(after: readonly DrillRow[], say: Sentences): string[] {
  const [worst] = after.toSorted((a, b) => b.lost - a.lost);
  if (worst === undefined || worst.lost === 0) return [];
  const { seconds } = outageOf(worst);
  const time = worst.isLasting ? TEXT.over(timeOf(LONGEST_SECONDS)) : timeOf(seconds);
  const culprits = keysOf(worst.down.filter((one) => say.isNeeded(one.workload)));
  if (culprits.length > 0) return [WORDS.stillFailing({ time, names: say.names(culprits, 3), count: culprits.length })];
  const isUnnoticed = seconds < BRIEF_SECONDS && /node|zone/.test(worst.failure.kind);
  return when(seconds > 1, () => (isUnnoticed ? WORDS.untilNoticed(time) : WORDS.someFailing(time)));
}
