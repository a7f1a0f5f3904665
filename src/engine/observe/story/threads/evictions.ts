import type { BeatFact } from '../../../../words/beat-facts.ts';
import { budgetIn } from '../../happenings/evictions.ts';
import type { Happening } from '../../happenings/happening.ts';
import type { StoryContext } from '../scene.ts';
import type { Thread } from './thread.ts';

/** A drain that a PodDisruptionBudget holds up. */
export const EVICTIONS: readonly Thread[] = [
  {
    takes: ({ what }) => what === 'eviction-refused',
    fact([first], scene) {
      return { say: 'eviction-refused', app: scene.appOf(first.key ?? '').name, ...budgetIn(first) };
    },
  },
];

/** How a story ends in which pods that could not be evicted are still there. */
export function blockedDrain(refusals: readonly Happening[], scene: StoryContext): BeatFact | undefined {
  const stays = ({ key = '' }: Happening): boolean => {
    const pod = scene.find(key);
    return pod !== undefined && pod.metadata.deletionTimestamp === undefined;
  };
  const last = refusals.findLast(stays);
  if (last === undefined) return undefined;
  const { budget } = budgetIn(last);
  const refused = refusals.filter((one) => budgetIn(one).budget === budget).length;
  return refused > 1 ? { say: 'drain-blocked', budget, refusals: refused } : undefined;
}
