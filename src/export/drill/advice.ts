/** What to change. Where the usual advice would do harm or have no effect, the field that decides chooses another. */
import type { Cause, Survey } from '../../model/drill.ts';
import { budgetCaseOf } from '../../model/second-replica.ts';
import { groupsOf } from './groups.ts';
import type { Sighting } from './sightings.ts';
import { keysOf, type Namer, TEXT } from './words.ts';

const WORDS = TEXT.findings;

function adviceFor(survey: Survey, { weakness, workload, cause, row }: Sighting): string {
  const { replicas = 1, isAutoscaled } = survey.standings[workload] ?? {};
  if (weakness === 'budget') return WORDS.budgetAdvice[budgetCaseOf(survey, cause as Cause)];
  if (weakness === 'majority' && replicas === 2) return WORDS.thirdMember;
  if (weakness === 'majority' && row?.failure.kind === 'rollout') return WORDS.oneMemberAtATime;
  const isLocal = survey.storage.some((one) => one.workload === workload && one.place === 'localVolume');
  if (weakness === 'deliberate' && isLocal) return WORDS.movableVolume;
  if (weakness === 'stateful' && isLocal) return `${WORDS.advice.stateful} ${WORDS.movableVolume}`;
  if (weakness === 'graceful' && !survey.unprobed.includes(workload))
    return cause?.why === 'starts-late' ? WORDS.probePort : WORDS.sleepFirst;
  if (weakness === 'single' && isAutoscaled) return WORDS.minReplicas;
  if (weakness === 'pinned' && /podAntiAffinity|hostPort|topologySpread/.test(cause?.field ?? ''))
    return row?.failure.kind === 'rollout' && replicas > 1 ? WORDS.stopOneFirst : WORDS.spareNode;
  return WORDS.advice[weakness];
}

export const adviceOf = (survey: Survey, seen: readonly Sighting[], say: Namer): string[] =>
  groupsOf(seen, (one) => adviceFor(survey, one)).map((group) => {
    const [advice, keys] = [adviceFor(survey, group[0]), keysOf(group)];
    return keys.length < keysOf(seen).length ? WORDS.adviceFor({ names: say.names(keys, 3), advice }) : advice;
  });
