/** What to change. Where the usual advice would do harm or have no effect, the field that decides chooses another. */

import type { ChartField } from '../../model/chart-values.ts';
import type { Cause } from '../../model/drill-rows.ts';
import type { Survey } from '../../model/drill-survey.ts';
import { budgetCaseOf, guessBehind } from '../../model/second-replica.ts';
import { chartAdviceOf } from './chart-advice.ts';
import { groupsOf } from './groups.ts';
import type { Sighting, Weakness } from './sightings.ts';
import { leansOnDatabase } from './storage.ts';
import { code, keysOf, listOf, type Namer, TEXT, when } from './words.ts';

const WORDS = TEXT.findings;

function adviceFor(survey: Survey, { weakness, workload, cause, row }: Sighting): string {
  const { replicas = 1, isAutoscaled, isInMemory, isDatabase, nature } = survey.standings[workload] ?? {};
  if (weakness === 'budget') return WORDS.budgetAdvice[budgetCaseOf(survey, cause as Cause)];
  if (weakness === 'majority' && replicas === 2) return WORDS.thirdMember;
  if (weakness === 'majority' && row?.failure.kind === 'rollout') return WORDS.oneMemberAtATime;
  const isLocal = survey.storage.some((one) => one.workload === workload && one.place === 'localVolume');
  const isBacked = survey.storage.some((one) => one.workload === workload && one.objectStore);
  if (isBacked && /^(stateful|volume)$/.test(weakness)) return WORDS.mayBeRebuilt;
  if (weakness === 'deliberate' && isLocal) return WORDS.movableVolume;
  if (weakness === 'stateful' && isLocal) return `${WORDS.advice.stateful} ${WORDS.movableVolume}`;
  if (weakness === 'graceful' && !survey.unprobed.includes(workload))
    return cause?.why === 'starts-late' ? WORDS.probePort : WORDS.sleepFirst;
  const lacksRoom = weakness === 'room' || cause?.report?.includes('exceeded quota');
  if (lacksRoom && row?.failure.kind === 'rollout' && cause?.why === 'stuck') return WORDS.noSurge(replicas);
  if (weakness === 'database' && isInMemory && !isLocal) return WORDS.cacheOrStore;
  if (weakness === 'files' && leansOnDatabase(survey, workload)) return `${WORDS.inDatabase} ${WORDS.advice.files}`;
  if (weakness === 'data' && replicas > 1 && workload.startsWith('StatefulSet/')) return WORDS.ownVolumes;
  if (weakness === 'sharedClaim' && replicas > 1 && (isDatabase || nature === 'stateful')) return WORDS.neverShare;
  if (/^(single|maybeState)$/.test(weakness) && isAutoscaled) return WORDS.minReplicas;
  if (weakness === 'pinned' && /podAntiAffinity|hostPort|topologySpread/.test(cause?.field ?? ''))
    return row?.failure.kind === 'rollout'
      ? WORDS.noSurge(replicas)
      : isLocal
        ? WORDS.spareNodeAndDisk
        : WORDS.spareNode;
  return WORDS.advice[weakness];
}

export const adviceOf = (survey: Survey, seen: readonly Sighting[], say: Namer): string[] =>
  groupsOf(seen, (one) => adviceFor(survey, one)).map((group) => {
    const [advice, keys] = [adviceFor(survey, group[0]), keysOf(group)];
    return keys.length < keysOf(seen).length ? WORDS.adviceFor({ names: say.names(keys, 3), advice }) : advice;
  });

/** For advice that gives these workloads a claim. An upgrade that adds one to a StatefulSet is refused. */
export function recreationOf(workloads: readonly string[], say: Namer): string[] {
  const sets = workloads.filter((key) => key.startsWith('StatefulSet/'));
  return when(sets.length, () => WORDS.newClaims({ names: say.names(sets, 3), count: sets.length }));
}

/** Says which of the roles behind the advice rest on a name or a kind alone. */
export function guessesOf(survey: Survey, seen: readonly Sighting[], say: Namer): string[] {
  const keys = keysOf(seen.filter(({ weakness }) => /^(stateful|singleton|doubled)$/.test(weakness)));
  return (['name', 'kind'] as const).flatMap((basis) => {
    const some = keys.filter((key) => guessBehind(survey, key) === basis);
    return when(some.length, () => WORDS.guessed[basis]({ names: say.names(some, 3), count: some.length }));
  });
}

/** The title of a finding must ask for what its advice does. */
export function titleOf(survey: Survey, seen: readonly [Sighting, ...Sighting[]]): typeof WORDS.title.budget {
  const [{ weakness }] = seen;
  const isHanging = seen.every(({ row, cause }) => row?.failure.kind === 'rollout' && cause?.why === 'stuck');
  if (isHanging && /^(room|pinned|stuck)$/.test(weakness)) return WORDS.finishRollout;
  if (weakness !== 'budget') return WORDS.title[weakness];
  const are = (cases: RegExp): boolean => seen.every(({ cause }) => cases.test(budgetCaseOf(survey, cause as Cause)));
  if (are(/overlap/)) return WORDS.oneBudget;
  return are(/strict|single|overlap/) ? WORDS.title.budget : WORDS.planDrains;
}

const IN_CHART: Readonly<Partial<Record<Weakness, readonly ChartField[]>>> = {
  data: ['storage'],
  files: ['storage'],
  cache: ['storage'],
  single: ['replicas', 'spread'],
  maybeState: ['replicas', 'spread'],
  together: ['spread', 'budget'],
  majority: ['spread', 'budget'],
  graceful: ['pre-stop'],
};

/** The values with which a chart follows the advice. */
export function valuesOf(
  survey: Survey,
  seen: readonly [Sighting, ...Sighting[]],
  workloads: readonly string[],
): string[] {
  const [{ weakness }] = seen;
  if (weakness !== 'budget') return chartAdviceOf(survey, workloads, IN_CHART[weakness] ?? []);
  const single = seen.filter(({ cause }) => budgetCaseOf(survey, cause as Cause) === 'single');
  const rules = new Set(workloads.flatMap((key) => survey.standings[key]?.chartValues['budget-rule'] ?? []));
  return [
    ...chartAdviceOf(survey, keysOf(single), ['replicas']),
    ...when(rules.size, () => WORDS.ruleInChart(listOf([...rules].map(code)))),
  ];
}
