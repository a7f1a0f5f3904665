/** What a failure has cost: first what the run has shown, and then the estimate of lost requests. */

import {
  type Downtime,
  type DrillRow,
  isDoubled,
  LONGEST_SECONDS,
  type Losses,
  outageOf,
} from '../../model/drill-rows.ts';
import { isWhole, type Survey } from '../../model/drill-survey.ts';
import { isSystemKey } from '../../model/keys.ts';
import { allOf } from '../../words/lists.ts';
import { doubledIn, longLossIn, lossOf, lossTimeOf, minorityOf } from './degraded.ts';
import { groupsOf } from './groups.ts';
import { BRIEF_SECONDS, isUncounted } from './outcomes.ts';
import { admissionWithout } from './webhooks.ts';
import { code, keysOf, listOf, type Namer, rounded, TEXT, timeOf, when } from './words.ts';

/** From this share of lost requests on, an entrance counts as down. */
const DOWN = 0.95;
/** A shorter loss has no share worth telling. */
const LEAST_SECONDS = 10;
const MOST_IN_LEAD = 3;

export interface Harm {
  /** The worst of it, without a full stop. */
  readonly lead: string;
  /** A paragraph for each finding. */
  readonly facts: readonly string[];
  /** With its assumptions. */
  readonly estimate: string;
}

function downOf(group: readonly Downtime[], say: Namer, most?: number): string {
  const [names, count] = [say.names(keysOf(group), most), group.length];
  if (group.every(({ isLasting }) => isLasting))
    return TEXT.cost.stillDown({ names, count, time: timeOf(LONGEST_SECONDS) });
  const time = timeOf(Math.max(...group.map(({ seconds }) => seconds)));
  const isEqual = group.every(({ seconds }) => timeOf(seconds) === time);
  return (isEqual ? TEXT.cost.down : TEXT.cost.downAtMost)({ names, count, time });
}

/** Says no more than was measured. */
export function quietCostOf(survey: Survey): string {
  if (!isWhole(survey)) return TEXT.cost.nothingMore;
  return survey.entrances.some(({ isUsed }) => isUsed) ? TEXT.cost.none : TEXT.cost.uncounted;
}

export function harmOf(row: DrillRow, survey: Survey, say: Namer): Harm {
  const { dataLost, down, unfinished, failure, lost } = row;
  const longest = timeOf(LONGEST_SECONDS);
  const callersOf = (group: readonly Downtime[]): string[] => {
    const standings = keysOf(group).flatMap((key) => survey.standings[key] ?? []);
    const others = standings.flatMap(({ callers }) => callers).filter((key) => !keysOf(group).includes(key));
    const callers = [
      ...(standings.some(({ isEntrance }) => isEntrance) ? [TEXT.cost.users] : []),
      ...new Set(others.map((key) => say.name(key))),
    ];
    const uncounted = keysOf(group).filter((key) => isUncounted(survey, key));
    return [
      ...when(callers.length, () => TEXT.cost.callers({ count: group.length, names: listOf(callers) })),
      ...when(uncounted.length, () => TEXT.cost.notCounted({ names: say.names(uncounted), count: uncounted.length })),
    ];
  };
  const byLength = (all: readonly Downtime[]) =>
    groupsOf(all, (one) => `${one.isLasting} ${one.seconds < BRIEF_SECONDS}`);
  const lostData = groupsOf(dataLost, ({ place }) => place).map((group) => {
    const all = (field: 'path' | 'from' | 'to'): string =>
      listOf([...new Set(group.flatMap((one) => one[field] ?? []))].map(code));
    const about = { names: say.names(keysOf(group)), count: keysOf(group).length };
    return TEXT.data[group[0].place]({ ...about, paths: all('path'), from: all('from'), to: all('to') });
  });
  const stuck = unfinished === 'stuck' ? TEXT.cost.stuck(longest) : TEXT.cost.blocked({ ...failure, time: longest });

  // Each finding has a statement, and sentences that follow it. The first statement leads the row.
  const findings: (readonly [statement: string, ...more: string[]])[] = [];
  if (dataLost.length > 0) {
    const names = say.names(keysOf(dataLost), MOST_IN_LEAD);
    findings.push([TEXT.data.lead({ names, count: keysOf(dataLost).length }), ...lostData]);
  }
  for (const one of row.minorities)
    if (one.isVoting && one.left > 0) findings.push([minorityOf(one, say), TEXT.verdict.noProtocol]);
  if (longLossIn([row], survey)) findings.push([lossOf(row)]);
  if (unfinished === 'blocked') findings.push([stuck]);
  for (const group of byLength(down.filter(({ weight }) => weight > 0)))
    findings.push([downOf(group, say, findings.length === 0 ? MOST_IN_LEAD : undefined), ...callersOf(group)]);
  if (unfinished === 'stuck' && !down.some(({ isLasting, weight }) => isLasting && weight > 0)) findings.push([stuck]);
  if (isDoubled(row)) findings.push([TEXT.cost.doubled(doubledIn([row], say))]);
  if (findings.length === 0 && lost > 0) {
    const failing = row.entrances.filter((one) => one.lost > 0).map(({ service }) => service);
    findings.push([TEXT.cost.someFail({ names: say.names(failing), time: lossTimeOf(row) })]);
  }
  for (const group of byLength(down.filter(({ weight }) => weight === 0)))
    findings.push([downOf(group, say, MOST_IN_LEAD)]);
  const [[lead, ...more] = [isUnmeasured(row, survey) ? TEXT.cost.unmeasured : quietCostOf(survey)], ...others] =
    findings;
  const facts = [
    more,
    admissionWithout(survey, keysOf(down), say),
    ...others.map(([statement, ...more]) => [`${statement}.`, ...more]),
  ];
  return { lead, facts: facts.map((one) => one.join(' ')).filter(Boolean), estimate: estimateOf(row, survey, say) };
}

/** Whether it is the rollout of a workload that no request reaches. */
const isUnmeasured = ({ failure }: DrillRow, { unreached }: Survey): boolean =>
  failure.kind === 'rollout' && unreached.includes(failure.target);

function estimateOf(row: DrillRow, survey: Survey, say: Namer): string {
  const { perSecond, calls, unreached, images, startMs } = survey;
  if (row.lost === 0) return '';
  const shareOf = (one: Losses & { readonly service: string }): string[] => {
    const { seconds, share } = outageOf(one);
    if (seconds < LEAST_SECONDS || share < 0.05) return [];
    const about = {
      name: say.name(one.service),
      time: one.isLasting ? TEXT.over(timeOf(LONGEST_SECONDS)) : timeOf(seconds),
    };
    // The first and the last second are only partly lost.
    if (share >= DOWN * (1 - 2 / seconds)) return [TEXT.estimate.all(about)];
    return [TEXT.estimate.share({ ...about, percent: 10 * Math.round(10 * share) })];
  };
  const shares = row.entrances.flatMap(shareOf);
  // A handful of requests would make light of an outage whose requests were not counted.
  if (shares.length === 0 && row.down.some(({ workload }) => isUncounted(survey, workload))) return '';
  const failing = row.entrances.filter(({ lost }) => lost > 0).map(({ service }) => service);
  const isOfImage = row.down.length === 0 && row.causes.some(({ why }) => /stops-early|starts-late/.test(why));
  const conditions = allOf([
    TEXT.estimate.ifRate(perSecond),
    ...(calls.some(({ from, off }) => off === undefined && !unreached.includes(from)) ? [TEXT.estimate.ifCalls] : []),
    ...(isOfImage && images.length > 0 ? [TEXT.estimate.ifImage(startMs / 1000)] : []),
  ]);
  const count = rounded(row.lost);
  const addOns = keysOf(row.causes).filter(isSystemKey);
  const estimate =
    shares.length > 0
      ? TEXT.estimate.long({ shares: allOf(shares), count, conditions })
      : TEXT.estimate.short({ names: say.names(failing), count, conditions });
  return [estimate, ...when(addOns.length, () => TEXT.estimate.addOns(say.names(addOns)))].join(' ');
}
