/** Which weakness of which workload the survey and each run show. */

import type { DrillReport } from '../../model/drill.ts';
import type { Cause, DrillRow } from '../../model/drill-rows.ts';
import type { Survey } from '../../model/drill-survey.ts';
import { budgetCaseOf, isLeftAlone, obstacleTo } from '../../model/second-replica.ts';
import { isFragile } from '../../model/workload-data.ts';
import { doubtfulFilesIn, mayBeCache, memoryStoresIn } from './storage.ts';
import { keysOf, type TEXT } from './words.ts';

export type Weakness = keyof typeof TEXT.findings.title;

export interface Sighting {
  readonly workload: string;
  readonly weakness: Weakness;
  readonly row?: DrillRow;
  readonly cause?: Cause;
}

export const SHARED = { claim: 'sharedClaim', hostPath: 'sharedPath' } as const;

export const isDrop = ({ why }: Pick<Cause, 'why'>): boolean => /no-probe|stops-early|starts-late/.test(why);

/** Why a workload that has one replica cannot simply be given a second one. */
function singleOf(survey: Survey, workload: string): Weakness | undefined {
  const obstacle = obstacleTo(survey, workload);
  if (survey.standings[workload]?.isCache && /^(deliberate|stateful|volume)$/.test(`${obstacle}`)) return 'dispensable';
  const { isWorker, mustRunOnce } = survey.standings[workload] ?? {};
  if (obstacle === 'singleton' && isWorker && mustRunOnce) return 'deliberate';
  if (obstacle === 'volume' && keysOf(doubtfulFilesIn(survey)).includes(workload)) return 'maybeFiles';
  return obstacle ?? (isLeftAlone(survey, workload) ? 'singleton' : undefined);
}

function weaknessOf(survey: Survey, cause: Cause): Weakness | undefined {
  const { workload, why, fate, field, replicas } = cause;
  const isVoting = survey.standings[workload]?.quorum?.sign !== undefined;
  if (why === 'budget') return isVoting && budgetCaseOf(survey, cause) === 'majority' ? 'majority' : 'budget';
  if (fate === 'shared') return 'sharedClaim';
  if (survey.standings[workload]?.isSideTool !== false) return undefined;
  if (why === 'doubled') return survey.sharingVolumes.includes(workload) ? undefined : why;
  if (why === 'published' || why === 'overload') return why;
  if (why === 'local-policy') return 'localPolicy';
  if (field === 'tolerations') return 'tolerant';
  if (field === 'failurePolicy') return 'webhook';
  if (isVoting && why === 'all-pods-hit') return 'majority';
  if (fate === 'room') return 'room';
  if (fate === 'rules') return 'pinned';
  const single = replicas === 1 ? singleOf(survey, workload) : undefined;
  if (why === 'all-pods-hit')
    return single ?? (replicas > 1 ? 'together' : survey.standings[workload]?.isOpaque ? 'maybeState' : 'single');
  if (why === 'recreate') return single ?? 'recreate';
  // A DaemonSet replaces all of its pods at once only if it is told to.
  const isAgent = workload.startsWith('DaemonSet/') && survey.unreached.includes(workload);
  if (why === 'no-surge') return isAgent ? undefined : (single ?? 'surge');
  if (why === 'stuck')
    return fate === 'volume' ? (replicas > 1 ? 'tied' : 'sharing') : fate === 'attach' ? 'sharing' : 'stuck';
  return isDrop({ why }) && !/^(standIn|data|database|memory)$/.test(single ?? '') ? 'graceful' : undefined;
}

export function sightingsIn({ survey, rows }: DrillReport): Sighting[] {
  const ofApp = (keys: readonly string[], weakness: Weakness): Sighting[] =>
    keys.flatMap((workload) => (survey.standings[workload]?.isSideTool ? [] : { workload, weakness }));
  const fragile = keysOf(survey.storage.filter(isFragile));
  const played = (keys: readonly string[]): string[] =>
    keys.filter((key) => !fragile.includes(key) && rows.some(({ failure }) => failure.target === key));
  const hasFinished = (key: string): boolean =>
    !rows.some(({ failure, unfinished }) => failure.target === key && unfinished);
  const isInterrupted = (key: string): boolean =>
    rows.some(({ causes }) =>
      causes.some(({ workload, why }) => workload === key && /recreate|no-surge|published|doubled/.test(why)),
    );
  return (
    [
      ...rows.flatMap((row) => [
        ...row.dataLost.map(({ workload }): Sighting => ({ workload, weakness: 'data', row })),
        ...row.minorities.flatMap(({ workload, isVoting }): Sighting[] =>
          isVoting ? [{ workload, weakness: 'majority', row }] : [],
        ),
        ...row.causes.flatMap((cause) => {
          const weakness = weaknessOf(survey, cause);
          return weakness ? { workload: cause.workload, weakness, row, cause } : [];
        }),
      ]),
      ...ofApp(fragile, 'data'),
      ...ofApp(keysOf(memoryStoresIn(survey)), 'memory'),
      ...ofApp(keysOf(doubtfulFilesIn(survey)), 'files'),
      ...survey.shared.flatMap(({ kind, workloads }) =>
        workloads.map((workload): Sighting => ({ workload, weakness: SHARED[kind] })),
      ),
      // The strategy Recreate would not free a claim that another pod holds.
      ...ofApp(
        played(survey.sharingVolumes)
          .filter(hasFinished)
          .filter((key) => !survey.shared.some(({ workloads }) => workloads.includes(key))),
        'sharing',
      ),
      ...ofApp(played(survey.unprobed), 'graceful'),
    ]
      .filter(({ workload, weakness }) => weakness !== 'data' || !survey.standings[workload]?.isSideTool)
      // No probe or sleep makes a rollout safe that can hang on its volume.
      .filter(({ workload, weakness }) => weakness !== 'graceful' || !survey.sharingVolumes.includes(workload))
      // Nor one that stops the last pod first or should do so, or whose Service ignores readiness.
      .filter(({ workload, weakness }) => weakness !== 'graceful' || !isInterrupted(workload))
      .map((one) => (one.weakness === 'data' && mayBeCache(survey, one.workload) ? { ...one, weakness: 'cache' } : one))
  );
}
