/** Which weakness of which workload the survey and each run show. */

import { isFragile } from '../../model/apps/workload-data.ts';
import type { DrillReport } from '../../model/drill/protocol.ts';
import type { Cause, DrillRow } from '../../model/drill/rows.ts';
import { crowdedOut, type Survey } from '../../model/drill/survey.ts';
import { budgetCaseOf, obstacleTo } from '../shared/second-replica.ts';
import { isDrop } from './costs.ts';
import { mainBlocksOf } from './network.ts';
import { keysOf, type TEXT } from './words.ts';

export type Weakness = keyof typeof TEXT.findings.title;

export interface Sighting {
  readonly workload: string;
  readonly weakness: Weakness;
  readonly row?: DrillRow;
  readonly cause?: Cause;
}

const SHARED = { claim: 'sharedClaim', hostPath: 'sharedPath' } as const;

function weaknessOf(survey: Survey, cause: Cause): Weakness | undefined {
  const { workload, why, fate, field, replicas } = cause;
  const isVoting = survey.standings[workload]?.isVoting;
  if (why === 'budget') return isVoting && budgetCaseOf(survey, cause) === 'majority' ? 'majority' : 'budget';
  if (fate === 'shared') return 'sharedClaim';
  if (survey.standings[workload] === undefined || fate === 'operator') return undefined;
  if (why === 'doubled') return survey.sharingVolumes.includes(workload) ? undefined : why;
  if (why === 'published' || why === 'overload' || why === 'unselected') return why;
  if (why === 'single-pod') return 'singlePod';
  if (why === 'local-policy') return 'localPolicy';
  if (field === 'tolerations') return 'tolerant';
  if (field === 'failurePolicy') return 'webhook';
  if (isVoting && why === 'all-pods-hit') return 'majority';
  if (fate === 'room') return 'room';
  if (fate === 'rules' || (why === 'all-pods-hit' && replicas > 1 && survey.fit.nodes === 1)) return 'pinned';
  const single = replicas === 1 ? obstacleTo(survey, workload) : undefined;
  if (why === 'all-pods-hit' && replicas > 1) return 'together';
  if (why === 'all-pods-hit') return single ?? (survey.standings[workload].mayRunTwice ? 'single' : 'maybeState');
  if (why === 'recreate') return single ?? 'recreate';
  // A DaemonSet replaces all of its pods at once only if it is told to.
  const isAgent = workload.startsWith('DaemonSet/') && survey.unreached.includes(workload);
  if (why === 'no-surge') return isAgent ? undefined : (single ?? 'surge');
  if (why === 'stuck' && fate === 'volume' && replicas > 1) return 'tied';
  if (why === 'stuck') return fate === 'volume' || fate === 'attach' ? 'sharing' : 'stuck';
  return isDrop(cause) && !survey.standings[workload].isDatabase ? 'graceful' : undefined;
}

export function sightingsIn({ survey, rows, exposure }: DrillReport): Sighting[] {
  const each = (keys: readonly string[], weakness: Weakness, row?: DrillRow): Sighting[] =>
    keys.map((workload) => ({ workload, weakness, row }));
  const played = rows.flatMap((row) => [
    ...each(keysOf(row.dataLost), 'data', row),
    ...each(keysOf(row.minorities.filter(({ isVoting }) => isVoting)), 'majority', row),
    ...row.causes.flatMap((cause) => {
      const weakness = weaknessOf(survey, cause);
      return weakness ? { workload: cause.workload, weakness, row, cause } : [];
    }),
  ]);
  return [
    ...each(crowdedOut(survey), 'size'),
    ...each(
      mainBlocksOf(exposure.blocked).map(({ from }) => from),
      'policy',
    ),
    ...played,
    ...each(keysOf(survey.storage.filter(isFragile)), 'data'),
    ...survey.shared.flatMap(({ kind, workloads }) => each(workloads, SHARED[kind])),
    ...each(survey.sharingVolumes, 'sharing'),
  ];
}
