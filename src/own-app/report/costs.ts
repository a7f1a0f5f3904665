/** What runs have cost. Each statement is measured, and names the assumption on which its number rests. */

import type { Cause, Downtime, DrillRow } from '../../model/drill/rows.ts';
import { LONGEST_SECONDS, losesQuorum, outageOf } from '../../model/drill/rows.ts';
import { isWhole, type Survey } from '../../model/drill/survey.ts';
import { reasonsOf } from './causes.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { code, keysOf, lengthOf, listOf, TEXT, timeOf, when, worstOf } from './words.ts';

/** A shorter gap is mostly the start of an image, which the model does not run. */
const BRIEF_SECONDS = 30;

export const isDrop = ({ why }: Cause): boolean => /no-probe|stops-early|starts-late/.test(why);

/** The worst first, each without a full stop. Empty if the runs did no harm. */
export function costsOf(rows: readonly DrillRow[], survey: Survey, say: Namer): string[] {
  const emptied = keysOf(rows.flatMap(({ dataLost }) => dataLost));
  const doubled = keysOf(rows.flatMap(({ causes }) => causes.filter(({ why }) => why === 'doubled')));
  const down = rows.flatMap((row) => row.down);
  const needed = down.filter(({ workload }) => !survey.unreached.includes(workload));
  const blocked = rows.filter(({ unfinished }) => unfinished === 'blocked');
  const costs = [
    // A drain that never ends is worse than an outage that does.
    ...(needed.some(({ isLasting }) => isLasting) ? [] : unfinishedOf(blocked)),
    ...outagesOf(rows, needed, survey, say),
    ...minoritiesOf(rows, true, say),
    ...unfinishedOf(rows),
    ...lossOf(rows, survey),
    ...outagesOf(
      rows,
      down.filter((one) => !needed.includes(one)),
      survey,
      say,
    ),
    ...when(emptied.length, () => TEXT.verdict.startsEmpty(say.about(emptied))),
    ...when(doubled.length, () => TEXT.cost.doubled(say.about(doubled))),
    ...minoritiesOf(rows, false, say),
  ];
  return [...new Set(costs)];
}

/** Those that never came back are told apart from those that did. */
export function outagesOf(
  rows: readonly DrillRow[],
  down: readonly Downtime[],
  { standings }: Survey,
  say: Namer,
): string[] {
  return groupsOf(worstOf(down), ({ isLasting }) => `${isLasting}`).map((same) => {
    const keys = keysOf(same).sort((a, b) => Number(standings[b]?.isEntrance) - Number(standings[a]?.isEntrance));
    const isAssumed = keys.some((key) => standings[key]?.isStandIn || standings[key]?.lacksController);
    const isBrief = same.every(({ seconds }) => seconds < BRIEF_SECONDS);
    const time = isBrief && !isAssumed ? TEXT.inModel(lengthOf(same)) : lengthOf(same);
    const areTogether = same.length === 1 || rows.some((row) => same.every((one) => row.down.includes(one)));
    const text = (areTogether ? TEXT.cost.down : TEXT.cost.canBeDown)({ ...say.about(keys), time });
    return isAssumed ? TEXT.partlyAssumed(text) : text;
  });
}

export const minoritiesOf = (rows: readonly DrillRow[], areVoting: boolean, say: Namer): string[] =>
  rows
    .flatMap(({ minorities }) => minorities)
    .filter(({ isVoting }) => isVoting === areVoting)
    .map((one) => TEXT.verdict[areVoting ? 'noQuorum' : 'noMajority']({ ...one, name: say.name(one.workload) }));

export const unfinishedOf = (rows: readonly DrillRow[]): string[] =>
  rows.flatMap(({ unfinished, failure }) => {
    const time = timeOf(LONGEST_SECONDS);
    if (unfinished === undefined) return [];
    return unfinished === 'stuck' ? TEXT.cost.stuck(time) : TEXT.cost.blocked({ kind: failure.kind, time });
  });

/** Of the run that has lost most requests. */
export function lossOf(rows: readonly DrillRow[], { standings }: Survey): string[] {
  const [worst] = rows.toSorted((a, b) => b.lost - a.lost);
  if (!worst?.lost) return [];
  if (worst.isLasting) return [TEXT.cost.stillLost({ count: worst.lost, time: timeOf(LONGEST_SECONDS) })];
  const time = timeOf(outageOf(worst).seconds);
  const isAssumed =
    worst.causes.every(isDrop) && worst.causes.some(({ workload }) => standings[workload]?.hasUnknownImage);
  return [TEXT.cost.lost({ count: worst.lost, time, isAssumed })];
}

/** What harmless runs show, which is no more than was measured. */
export function quietCostOf(rows: readonly DrillRow[], survey: Survey): string {
  if (!isWhole(survey)) return TEXT.cost.nothingMore;
  if (!survey.entrances.some(({ isUsed }) => isUsed)) return TEXT.cost.uncounted;
  return rows.some((row) => !row.isUncounted) ? TEXT.cost.none : TEXT.cost.unreached;
}

export interface RowWords {
  readonly failure: string;
  /** Without a full stop. */
  readonly cost: string;
  readonly facts: readonly string[];
  readonly why: string;
}

export function wordsOfRow(row: DrillRow, survey: Survey, say: Namer): RowWords {
  const [cost = quietCostOf([row], survey), ...more] = costsOf([row], survey, say);
  return {
    failure: say.failure(row.failure),
    cost,
    facts: [...more.map((one) => `${one}.`), ...admissionWithout(keysOf(row.down), survey, say)],
    why: [...reasonsOf(survey, row.causes, row.failure.kind, say), ...unexplainedIn(row, say)].join(' '),
  };
}

function unexplainedIn(row: DrillRow, say: Namer): string[] {
  const explained = keysOf(row.causes);
  const others = keysOf(row.down).filter((key) => !explained.includes(key));
  if (others.length > 0) return [TEXT.unknownDowntime(say.names(others))];
  const needsCause = row.lost > 0 || row.unfinished !== undefined || losesQuorum(row);
  return when(needsCause && row.causes.every(({ why }) => why === 'doubled'), () => TEXT.unknownCause);
}

/** What the API server does while the admission webhooks of these workloads do not answer. */
export const admissionWithout = (down: readonly string[], { standings }: Survey, say: Namer): string[] =>
  down.flatMap((key) =>
    (['admits', 'bypassed'] as const).flatMap((field) => {
      const resources = standings[key]?.[field] ?? [];
      return when(resources.length, () =>
        TEXT.findings[field]({ ...say.about([key]), resources: listOf(resources.map(code)) }),
      );
    }),
  );
