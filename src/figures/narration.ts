/** What a figure says where its author has no true caption: the page's own verdict on the cluster as it is now. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import type { HorizontalPodAutoscaler } from '../model/api/generated/types.ts';
import { NARRATED_LETTERS } from '../model/figures/size.ts';
import type { Mirror } from '../replay/mirror/mirror.ts';
import { situationOf, wordsOfVerdict } from '../scene/health/at-rest.ts';
import { summaryOf } from '../scene/health/summary.ts';
import type { Examined, Said } from '../scene/health/what-is-said.ts';
import type { Situation } from '../scene/kit/scene.ts';
import { brokenText } from '../words/index.ts';
import { cellsIn, paragraphOf, sentencesIn } from '../words/writing.ts';
import { podHoldingDrain } from './commands.ts';
import { TEXT } from './text.ts';

/** A caption's lines hold more than the letters that are reckoned for them. */
export const MOST_LETTERS = NARRATED_LETTERS + 25;

/** With as many of the further sentences as there is room for. */
export function sentenceOf({ lead, rest }: Situation): string {
  const sentences = [lead, ...sentencesIn(rest)];
  while (sentences.length > 1 && cellsIn(paragraphOf(sentences)) > MOST_LETTERS) sentences.pop();
  return paragraphOf(sentences).trim();
}

/** A figure tells only of causes that an app has noticed. */
export function examinedForFigure({ health }: Mirror, cluster: SimulatedCluster): Examined {
  const { apps, findings } = cluster.diagnosis();
  return { apps, health, findings: findings.filter(({ symptoms }) => symptoms.length > 0) };
}

export function narrationOf(said: Said, state: Mirror, cluster: SimulatedCluster): string {
  const finding = said.voice === 'finding' ? said.finding : undefined;
  const situation = finding && situationOf(finding, { mostLetters: MOST_LETTERS });
  const held = finding?.harm === 'users' || finding?.harm === 'fails' ? undefined : podHoldingDrain(cluster);
  if (held !== undefined) return sentenceOf({ lead: TEXT.drainWaits(held), rest: situation?.lead ?? '' });
  if (situation !== undefined) return sentenceOf(situation);
  if (said.voice === 'health') {
    // The line about pods also counts the system's own, which a figure does not show.
    const fault = summaryOf(said.health).line?.id === 'pods' ? state.faults.at(-1) : undefined;
    return fault === undefined ? wordsOfVerdict(said).rest : brokenText(fault);
  }
  return ofAutoscalers(cluster) ?? (said.voice === 'calm' && said.apps > 0 ? TEXT.calm : '');
}

function ofAutoscalers(cluster: SimulatedCluster): string | undefined {
  const capped = (cluster.list('HorizontalPodAutoscaler') as HorizontalPodAutoscaler[]).find(
    ({ spec, status }) =>
      status?.desiredReplicas === spec.maxReplicas &&
      status.conditions?.some(({ reason }) => reason === 'TooManyReplicas'),
  );
  return capped && TEXT.capped(capped.spec.scaleTargetRef.name, capped.spec.maxReplicas);
}
