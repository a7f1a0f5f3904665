/** What a figure says where its author has no true caption: the page's own verdict on the cluster as it is now. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import { situationOf, troubleOf } from '../health/at-rest.ts';
import { summaryOf } from '../health/summary.ts';
import type { Mirror } from '../mirror/mirror.ts';
import type { HorizontalPodAutoscaler } from '../model/api/generated/types.ts';
import { NARRATED_LETTERS } from '../model/figures/size.ts';
import type { Situation } from '../scene/kit/scene.ts';
import { brokenText } from '../words/index.ts';
import { podHoldingDrain } from './commands.ts';
import { TEXT } from './text.ts';

/** A caption's lines hold more than the letters that are reckoned for them. */
export const MOST_LETTERS = NARRATED_LETTERS + 25;

/** With as many of the further sentences as there is room for. */
export function sentenceOf({ lead, rest }: Situation): string {
  const sentences = [lead, ...rest.split(/(?<=\.) (?=[A-Z])/)];
  while (sentences.length > 1 && sentences.join(' ').length > MOST_LETTERS) sentences.pop();
  return sentences.join(' ').trim();
}

export function narrationOf(state: Mirror, cluster: SimulatedCluster): string {
  const { apps, findings } = cluster.diagnosis();
  const trouble = troubleOf(state.health, { apps, findings: [] });
  const worst = findings.find(({ symptoms }) => symptoms.length > 0);
  const situation = worst && situationOf(worst, { mostLetters: MOST_LETTERS });
  const held = worst?.harm === 'users' || worst?.harm === 'fails' ? undefined : podHoldingDrain(cluster);
  if (held !== undefined) return sentenceOf({ lead: TEXT.drainWaits(held), rest: situation?.lead ?? '' });
  // The reason why an app suffers already names the part of the cluster that is to blame.
  if (situation !== undefined && (worst?.harm !== 'starts' || trouble === undefined)) return sentenceOf(situation);
  // The line about pods also counts the system's own, which a figure does not show.
  const fault = summaryOf(state.health).line?.id === 'pods' ? state.faults.at(-1) : undefined;
  if (fault !== undefined) return brokenText(fault);
  if (trouble !== undefined) return trouble.rest;
  return ofAutoscalers(cluster) ?? (apps > 0 ? TEXT.calm : '');
}

function ofAutoscalers(cluster: SimulatedCluster): string | undefined {
  const capped = (cluster.list('HorizontalPodAutoscaler') as HorizontalPodAutoscaler[]).find(
    ({ spec, status }) =>
      status?.desiredReplicas === spec.maxReplicas &&
      status.conditions?.some(({ reason }) => reason === 'TooManyReplicas'),
  );
  return capped && TEXT.capped(capped.spec.scaleTargetRef.name, capped.spec.maxReplicas);
}
