/** What a tried change has done for some workloads, and what it has left as it was. */

import { LEAST_GAIN, type Remedy } from '../../model/drill.ts';
import type { Change } from '../../model/drill-changes.ts';
import { type DrillRow, LONGEST_SECONDS, lostIn, outageOf } from '../../model/drill-rows.ts';
import type { Survey } from '../../model/drill-survey.ts';
import { gainOf, type Trial, unfinishedIn } from './gain.ts';
import { BRIEF_SECONDS, isUncounted } from './outcomes.ts';
import { kindsIn, type Sentences } from './sentences.ts';
import { keysOf, lengthOf, rounded, TEXT, timeOf, when, worstOf } from './words.ts';

export interface Effect {
  readonly text: string;
  /** The loss before and after the changes. */
  readonly measure: string;
  /** Only if that loss has fallen. `row` is these workloads' worst run with the changes, and `before` without them. */
  readonly fix?: {
    readonly changes: readonly Change[];
    readonly row: DrillRow;
    readonly before: DrillRow;
    /** Other workloads still fail the requests, so the two runs differ only in the downtime of these. */
    readonly only?: readonly string[];
  };
}

const WORDS = TEXT.effect;

/** Undefined if the remedy changes none of these workloads. */
export function effectOf(
  remedy: Remedy,
  workloads: readonly string[],
  survey: Survey,
  say: Sentences,
): Effect | undefined {
  const changes = remedy.changes.filter(({ workload }) => workloads.includes(workload));
  const changed = keysOf(changes);
  if (changes.length === 0) return undefined;
  const about = { changes: say.kindsOfChange(changes), names: say.names(changed, 3) };
  if (remedy.after === undefined) return { text: WORDS.unhealthy(about.changes), measure: '' };
  // The rollouts of other workloads were tried on their own.
  const own = (rows: readonly DrillRow[]): DrillRow[] =>
    rows.filter(({ failure }) => failure.kind !== 'rollout' || changed.includes(failure.target));
  const trial = { before: own(remedy.before), after: own(remedy.after), changed };
  const row = worstFor(trial.after, changed);
  if (row === undefined) return undefined;
  const gain = remedy.helps ? gainOf(trial, survey) : undefined;
  const uptime = uptimeOf(trial, say);
  const measure = measureOf(trial, gain);
  if (gain === undefined) {
    const culprits = culpritsIn(trial.after, say).filter((key) => !changed.includes(key));
    const hidden = { ...about, gain: uptime ?? '', names: say.names(culprits, 3), count: culprits.length };
    return { measure, text: uptime && culprits.length > 0 ? WORDS.hidden(hidden) : WORDS.useless(about.changes) };
  }
  const lead = uptime
    ? WORDS.tested({ ...about, gain: uptime })
    : (changed.length === workloads.length ? WORDS.tried : WORDS.triedOn)(about);
  const uncounted = keysOf(trial.after.flatMap(({ down }) => down)).filter((key) => isUncounted(survey, key));
  const isJoint = remedy.kind !== 'rollout' && changes.length < remedy.changes.length;
  const rest = restOf(trial.after, survey, say);
  const doubt = when(uncounted.length > 0 && culpritsIn(trial.after, say).length === 0, () =>
    WORDS.uncounted({ names: say.names(uncounted, 2), count: uncounted.length }),
  );
  const leaders = keysOf(
    changes.filter(({ kind, workload }) => kind === 'replicas' && survey.standings[workload]?.electsLeader),
  );
  const standby = when(leaders.length, () => WORDS.standby(say.names(leaders, 3)));
  const text = [lead, ...standby, ...when(isJoint, () => WORDS.joint), ...rest, ...doubt].join(' ');
  const fix = { changes, row, before: worstFor(trial.before, changed) as DrillRow };
  const isMasked = uptime && gain !== 'stuck' && culpritsIn([row], say).some((key) => !changed.includes(key));
  // The count of requests would depend on where those other workloads happen to run.
  return isMasked
    ? { text, measure: measureOf(trial, 'downtime'), fix: { ...fix, only: changed } }
    : { text, measure, fix };
}

/** The costliest run of all may not even touch these workloads. */
function worstFor(rows: readonly DrillRow[], keys: readonly string[]): DrillRow | undefined {
  const blocks = ({ causes }: DrillRow): number =>
    Number(causes.some(({ workload, why }) => why === 'budget' && keys.includes(workload)));
  const secondsIn = (row: DrillRow): number => downIn([row], keys).reduce((sum, { seconds }) => sum + seconds, 0);
  return rows.toSorted((a, b) => blocks(b) - blocks(a) || secondsIn(b) - secondsIn(a) || b.lost - a.lost)[0];
}

const downIn = (rows: readonly DrillRow[], keys: readonly string[]) =>
  worstOf(rows.flatMap(({ down }) => down.filter(({ workload }) => keys.includes(workload))));

const culpritsIn = (rows: readonly DrillRow[], say: Sentences): string[] =>
  keysOf(worstOf(rows.flatMap(({ down }) => down))).filter((key) => say.isNeeded(key));

function measureOf({ before, after, changed }: Trial, gain: ReturnType<typeof gainOf>): string {
  const [was, is] = [downIn(before, changed), downIn(after, changed)];
  if (gain === 'stuck') return TEXT.remedy.unfinished({ before: unfinishedIn(before), after: unfinishedIn(after) });
  if (gain !== 'downtime' && lostIn(before) + lostIn(after) > 0)
    return WORDS.lost({ failures: kindsIn(before), before: rounded(lostIn(before)), after: rounded(lostIn(after)) });
  const lengthIn = (down: typeof was): string => (down.length > 0 ? lengthOf(down) : timeOf(0));
  return was.length > 0 ? WORDS.downtime({ before: lengthIn(was), after: lengthIn(is) }) : '';
}

/** What the changed workloads have gained themselves. */
function uptimeOf({ before, after, changed }: Trial, say: Sentences): string | undefined {
  const [was, is] = [downIn(before, changed), downIn(after, changed)];
  const about = (keys: readonly string[]) => ({ names: say.names(keys, 3), count: keys.length });
  const saved = keysOf(was).filter((key) => !keysOf(is).includes(key));
  const longest = (all: typeof was): number => Math.max(0, ...all.map(({ seconds }) => seconds));
  if (saved.length > 0) return WORDS.stayUp({ ...about(saved), kind: before[0]?.failure.kind ?? '' });
  return longest(is) < (1 - LEAST_GAIN) * longest(was)
    ? WORDS.shorter({ ...about(keysOf(is)), before: lengthOf(was), after: lengthOf(is) })
    : undefined;
}

/** A gain for some workloads must not read as if users were safe. */
function restOf(after: readonly DrillRow[], { standings }: Survey, say: Sentences): string[] {
  const [worst] = after.toSorted((a, b) => b.lost - a.lost);
  if (worst === undefined || worst.lost === 0) return [];
  const { seconds } = outageOf(worst);
  const time = worst.isLasting ? TEXT.over(timeOf(LONGEST_SECONDS)) : timeOf(seconds);
  const culprits = culpritsIn(after, say);
  const own = culprits.filter((key) => !standings[key]?.isStandIn);
  if (own.length > 0) return [WORDS.stillFailing({ names: say.names(own, 3), count: own.length })];
  if (culprits.length > 0) return [TEXT.verdict.standIns({ names: say.names(culprits, 3), count: culprits.length })];
  const isUnnoticed = seconds < BRIEF_SECONDS && /node|zone/.test(worst.failure.kind);
  return when(seconds > 1, () => (isUnnoticed ? WORDS.untilNoticed(time) : WORDS.someFailing(time)));
}
