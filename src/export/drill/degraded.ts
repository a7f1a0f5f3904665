/** The harm of runs in which a workload keeps a ready pod: requests that fail for minutes, and lost majorities. */
import { type DrillRow, LONGEST_SECONDS, type Minority, outageOf } from '../../model/drill-rows.ts';
import type { Survey } from '../../model/drill-survey.ts';
import { groupsOf } from './groups.ts';
import { keysOf, type Namer, rounded, TEXT, timeOf } from './words.ts';

/** Kubernetes has noticed a dead node well within this time. */
const LONG_SECONDS = 100;
const LEAST_SHARE = 0.05;

/** The costliest run whose requests fail for minutes, although nothing that they need is down for that long. */
export const longLossIn = (rows: readonly DrillRow[], { unreached }: Survey): DrillRow | undefined =>
  rows
    .filter((row) => outageOf(row).seconds >= LONG_SECONDS && outageOf(row).share >= LEAST_SHARE)
    .filter(({ down }) => down.every(({ workload, seconds }) => unreached.includes(workload) || seconds < LONG_SECONDS))
    .sort((a, b) => b.lost - a.lost)[0];

/** Each pod that is replaced loses a few requests, and the calm seconds between two pods are no outage. */
export const longestBurstOf = ({ seconds }: DrillRow): number =>
  Math.max(
    0,
    ...(
      seconds
        .map(([, lost]) => (lost > 0 ? 'x' : ' '))
        .join('')
        .match(/x( {0,2}x)*/g) ?? []
    ).map(({ length }) => length),
  );

export const lossTimeOf = (row: DrillRow): string =>
  row.isLasting ? TEXT.over(timeOf(LONGEST_SECONDS)) : timeOf(outageOf(row).seconds);

/** Without a full stop. */
export const lossOf = (row: DrillRow): string =>
  TEXT.verdict.longLoss({
    percent: 5 * Math.round(20 * outageOf(row).share),
    time: lossTimeOf(row),
    count: rounded(row.lost),
  });

/** The worst of each workload. */
export const minoritiesIn = (rows: readonly DrillRow[]): Minority[] =>
  groupsOf(
    rows.flatMap(({ minorities }) => minorities).sort((a, b) => a.left - b.left),
    ({ workload }) => workload,
  ).map(([worst]) => worst);

/** Without a full stop. */
export const minorityOf = ({ workload, left, replicas, isVoting }: Minority, say: Namer): string =>
  TEXT.verdict[isVoting ? 'noQuorum' : 'noMajority']({ name: say.name(workload), left, replicas });

/** The workloads that must run once, and whose rollouts ran two pods. */
export function doubledIn(rows: readonly DrillRow[], say: Namer): { names: string; count: number } {
  const keys = keysOf(rows.flatMap(({ causes }) => causes.filter(({ why }) => why === 'doubled')));
  return { names: say.names(keys, 3), count: keys.length };
}
