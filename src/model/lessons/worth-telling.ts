import { componentOf } from '../machines/address.ts';
import type { Beat } from '../protocol/story.ts';

/** Parts that are drawn by the name of something else. */
const DRAWN_AS: Readonly<Record<string, string>> = {
  'cloud-controller-manager': 'cloud',
  machine: 'workers',
  user: 'kubectl',
};

/** A lesson passes over the steps of parts that it does not show. */
export function isWorthTelling({ fact, actors, isOfRequests }: Beat, shown: readonly string[] | undefined): boolean {
  if (fact.say === 'nothing-changed') return false;
  if (isOfRequests) return shown?.includes('users') ?? true;
  return shown === undefined || actors.map(componentOf).some((part) => shown.includes(DRAWN_AS[part] ?? part));
}
