/** What the narrator says at a step. Its names and numbers are the cluster's. */
import { shortHost } from '../../../model/machines/short-host.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { outageOf } from './outage.ts';
import { beatOf, chosenNode } from './steps.ts';
import { TEXT } from './text.ts';
import type { TourState } from './tour.ts';

export interface Narration {
  readonly lead: string;
  readonly rest: string;
}

export function narrationOf({ step, story, cut, picked }: TourState, state: ClusterState): Narration {
  const dead = shortHost(cut?.node ?? '');
  const chosen = chosenNode(story) ?? '';
  const seconds = Math.floor(((beatOf(story, 'silent')?.to ?? 0) - (cut?.at ?? 0)) / 1000);
  const { steps } = TEXT;
  switch (step) {
    case 'noticed':
      return { ...steps.noticed, lead: steps.noticed.lead(`${picked}`, seconds) };
    case 'service':
    case 'rules':
    case 'board':
      return { ...steps[step], rest: steps[step].rest(dead) };
    case 'wanted':
      return { ...steps.wanted, rest: steps.wanted.rest(outageOf(state).running) };
    case 'placed': {
      const choice = picked === undefined ? 'none' : picked === `node/${chosen}` ? 'same' : 'different';
      return { ...steps.placed, lead: steps.placed.lead(choice, shortHost(chosen)) };
    }
    case 'started':
      return { ...steps.started, lead: steps.started.lead(shortHost(chosen)) };
    default:
      return steps[step];
  }
}
