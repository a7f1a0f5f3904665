/** What to change. Where a field makes the usual advice wrong, it chooses another. */

import type { Cause } from '../../model/drill/rows.ts';
import type { ChartField, Survey } from '../../model/drill/survey.ts';
import { budgetCaseOf } from '../shared/second-replica.ts';
import { chartAdviceOf } from './chart-advice.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { nameIn } from './section.ts';
import type { Sighting, Weakness } from './sightings.ts';
import { keysOf, TEXT, when } from './words.ts';

const WORDS = TEXT.findings;

export const adviceOf = (survey: Survey, seen: readonly Sighting[], say: Namer): string =>
  groupsOf(
    groupsOf(seen, ({ workload }) => workload).map(([worst]) => worst),
    (one) => adviceFor(survey, one),
  )
    .map((same, _, all) => {
      const advice = adviceFor(survey, same[0]);
      return all.length > 1 ? WORDS.adviceFor({ names: say.names(keysOf(same)), advice }) : advice;
    })
    .join(' ');

function adviceFor(survey: Survey, { weakness, workload, cause, row }: Sighting): string {
  const { replicas = 1, isAutoscaled, isDatabase, hasPreStop } = survey.standings[workload] ?? {};
  if (weakness === 'budget') return WORDS.budgetAdvice[budgetCaseOf(survey, cause as Cause)];
  if (weakness === 'size') return WORDS.advice.room;
  if (weakness === 'graceful') {
    const lacksProbe = survey.unprobed.includes(workload);
    if (hasPreStop && !lacksProbe && cause?.why === 'stops-early') return WORDS.longerHook;
    return [
      ...when(lacksProbe || cause?.why === 'starts-late', () => WORDS.probePort),
      ...when(!hasPreStop, () => WORDS.sleepFirst),
    ].join(' ');
  }
  const lacksRoom = weakness === 'room' || weakness === 'pinned' || cause?.report?.includes('exceeded quota');
  if (lacksRoom && row?.failure.kind === 'rollout' && cause?.why === 'stuck') return WORDS.noSurge(replicas);
  if (weakness === 'majority' && replicas === 2) return WORDS.thirdMember;
  if (weakness === 'data' && survey.storage.some((one) => one.workload === workload && one.mountPath))
    return WORDS.moveMount;
  if (weakness === 'data' && workload.startsWith('StatefulSet/'))
    return `${WORDS.ownVolumes} ${WORDS.newClaims({ names: nameIn(workload), count: 1 })}`;
  if (weakness === 'sharedClaim' && isDatabase) return WORDS.neverShare;
  return (weakness === 'single' || weakness === 'maybeState') && isAutoscaled
    ? WORDS.minReplicas
    : WORDS.advice[weakness];
}

const IN_CHART: Readonly<Partial<Record<Weakness, readonly ChartField[]>>> = {
  data: ['storage'],
  single: ['replicas', 'spread'],
  maybeState: ['replicas', 'spread'],
  together: ['spread', 'budget'],
  majority: ['spread', 'budget'],
  graceful: ['pre-stop'],
  budget: ['budget-rule'],
};

/** The values with which a chart follows the advice. */
export function valuesOf(survey: Survey, weakness: Weakness, workloads: readonly string[]): string | undefined {
  const lacking = workloads.filter((key) => weakness !== 'graceful' || !survey.standings[key]?.hasPreStop);
  return chartAdviceOf(survey, lacking, IN_CHART[weakness] ?? [])[0];
}
