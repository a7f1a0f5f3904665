/** Plays one failure under traffic. */

import { type DrillRow, LEAD_SECONDS, LONGEST_SECONDS, type Losses } from '../../model/drill/rows.ts';
import type { DrillFailure, Survey } from '../../model/drill/survey.ts';
import { whyUnschedulable } from '../../model/pods/pod-status.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import { Evidence } from './causes.ts';
import type { Copy } from './copy.ts';
import { withDiagnoses } from './diagnosed.ts';
import { courseOf } from './failures.ts';
import { newestBreaks, startUsers } from './traffic.ts';
import { type Shortfall, shortfallsAmong } from './workloads.ts';

/** Short enough to see whether the pod that lost a request was starting or stopping. */
const STEP_MS = 250;
/** The app has recovered when nothing has been lost or retransmitted for so long. */
const QUIET_MS = 3_000;
/** Users remember each second for a minute. */
const COLLECT_EVERY_MS = 30_000;
/** Users give up after five seconds, so the fate of later requests is not known. */
const PATIENCE_SECONDS = 5;

type Second = Losses['seconds'][number];

export function play(copy: Copy, survey: Survey, failure: DrillFailure): DrillRow {
  const { cluster } = copy;
  const users = startUsers(copy, survey);
  const began = cluster.now;
  copy.advance(LEAD_SECONDS * 1000);
  const failedAt = cluster.now;
  const course = courseOf(cluster, failure);
  const healthy = survey.workloads.filter((key) => !survey.unready.some(({ workload }) => workload === key));
  const evidence = new Evidence(cluster, failure, course, healthy, survey.unprobed);
  const inputs = copy.inputs.map(({ at, after, input }) => ({ at, after, input }));
  const until = cluster.position;
  for (const act of course.acts) copy.act(act);
  evidence.look();

  const tallies = new Map([...users.keys()].map((name) => [name, [] as Second[]]));
  const collect = (): void => {
    for (const { name, seconds } of cluster.users()) {
      const own = tallies.get(name);
      if (own) for (const tally of seconds) own[(tally.at - began) / 1000] = [tally.sent, unansweredOf(tally)];
    }
  };
  // Users that were there before have stopped, but the scripts of pods count in the cluster's total too.
  const total = () => cluster.usersTotal([...users.keys()]);
  const lostBy = new Map<string, number>();
  /** The newest failure of the other users has been explained already. */
  const newlyFailing = (): ReadonlyMap<string, string> => {
    const before = new Map(lostBy);
    for (const name of users.keys()) lostBy.set(name, unansweredOf(cluster.usersTotal([name])));
    return new Map([...users].filter(([name]) => lostBy.get(name) !== (before.get(name) ?? 0)));
  };
  // After a loss of power, a workload that has other pods need not wait five minutes for the lost one to be replaced.
  const isPlanned = failure.kind === 'drain' || failure.kind === 'rollout';
  const needed = healthy.filter((key) => !survey.unreached.includes(key));
  const isAwaited = ({ workload, waiting }: Shortfall): boolean =>
    needed.includes(workload) || waiting === undefined || whyUnschedulable(waiting) !== undefined;
  const isBack = (): boolean => course.isOver() && !(isPlanned && shortfallsAmong(cluster, healthy).some(isAwaited));
  const end = failedAt + (LONGEST_SECONDS + PATIENCE_SECONDS) * 1000;
  let lost = 0;
  let quietSince = failedAt;
  let hasRecovered = false;
  while (!hasRecovered && cluster.now < end) {
    copy.advance(STEP_MS, evidence.notice);
    const tally = total();
    const isWaiting = tally.sent - tally.answered - unansweredOf(tally) > users.size + survey.perSecond / 10;
    if (unansweredOf(tally) > lost) evidence.add(() => newestBreaks(cluster, newlyFailing()));
    if (unansweredOf(tally) !== lost || isWaiting) quietSince = cluster.now;
    lost = unansweredOf(tally);
    if (cluster.now % COLLECT_EVERY_MS === 0) collect();
    if (cluster.now % 1000 !== 0) continue;
    if (!isBack() || evidence.keepsDeadPod) quietSince = Math.max(quietSince, cluster.now - 1000);
    hasRecovered = cluster.now >= quietSince + QUIET_MS;
  }
  collect();

  const length = Math.min((cluster.now - began) / 1000, LEAD_SECONDS + LONGEST_SECONDS);
  const lossesOf = (all: readonly (readonly Second[])[]): Losses => {
    const sumAt = (second: number, of: 0 | 1): number => all.reduce((sum, one) => sum + (one[second]?.[of] ?? 0), 0);
    const seconds = Array.from({ length }, (_, second): Second => [sumAt(second, 0), sumAt(second, 1)]);
    const isLasting = !hasRecovered && seconds.slice(-PATIENCE_SECONDS).some(([, lost]) => lost > 0);
    return { seconds, isLasting, lost: seconds.reduce((sum, [, lost]) => sum + lost, 0) };
  };
  const entrances = [...users]
    .map(([name, service]) => ({ service, ...lossesOf([tallies.get(name) ?? []]) }))
    .sort((a, b) => b.lost - a.lost);
  const isUnfinished = !hasRecovered && !isBack() && isPlanned;

  // Workloads that no request needs may still be down. It takes no users to see when they return.
  if (users.size > 0) copy.act({ act: 'stopAsking' });
  while (evidence.isAnyDown(survey.workloads) && cluster.now < end) copy.advance(1000, evidence.notice);
  evidence.look();
  const isWorst = (name = ''): boolean => users.get(name) === entrances[0]?.service;
  const shown = inputs.map(({ input, ...when }) => ({
    ...when,
    input:
      input.act === 'ask' && isWorst(input.users.name) ? { ...input, users: { ...input.users, isShown: true } } : input,
  }));
  return {
    failure,
    entrances,
    ...lossesOf([...tallies.values()]),
    ...(isUnfinished && { unfinished: course.isOver() ? 'stuck' : 'blocked' }),
    ...(evidence.hitsOnlyUnreached(survey) && { isUncounted: true }),
    dataLost: evidence.dataLost(survey),
    down: evidence.downtimes(survey.standings),
    minorities: evidence.minorities(survey.standings),
    causes: [...evidence.doubling(survey), ...withDiagnoses(cluster, evidence.causes(isUnfinished))],
    script: { inputs: shown, until, acts: course.acts },
  };
}
