/** Who is credited with a step. */
import type { Beat } from '../../../model/protocol/story.ts';
import { componentOf } from '../../kernel/types.ts';
import { type Happening, REFUSALS, type What } from '../happenings/happening.ts';
import { distinct } from './lists.ts';

/** What follows from the deed that a step tells, the most remote first. It is the deed only in a step that has nothing else. */
const CONSEQUENCES: readonly What[] = ['rules-written', 'endpoints-listed', 'address-given', 'pod-gone', 'pod-unready'];
const BY_HAND: ReadonlySet<What> = new Set(['desired-state-stored', 'fault', 'healed', 'planned', 'users']);

/** What the actor of a step does, without its consequences. */
export function deedsIn(all: readonly Happening[]): readonly Happening[] {
  let deeds = all;
  for (const consequence of CONSEQUENCES) {
    const others = deeds.filter(({ what }) => what !== consequence);
    if (others.length > 0) deeds = others;
  }
  return deeds;
}

export function creditsOf(all: readonly Happening[]): Pick<Beat, 'actor' | 'actors' | 'followers' | 'controllers'> {
  const deeds = deedsIn(all);
  const actors = distinct(deeds, ({ by }) => by);
  // Several controllers are credited together, as the process that they are part of.
  const [actor] = [distinct(deeds, speakerOf), distinct(actors, componentOf)].find(({ length }) => length === 1) ?? [];
  return {
    ...(actor !== undefined && { actor }),
    actors,
    followers: distinct(all, ({ by, what }) => (actors.includes(by) || what === 'address-given' ? undefined : by)),
    controllers: distinct(deeds, (one) => one.actor),
  };
}

function speakerOf({ what, by, actor }: Happening): string {
  if (BY_HAND.has(what) && !by.startsWith('program:')) return 'user';
  // The controller is the one that is refused.
  if (REFUSALS.has(what)) return componentOf(by);
  // The taint eviction controller uses the node controller's service account.
  if (what === 'pod-ending' && actor === 'node-controller') return 'taint-eviction-controller';
  return actor ?? componentOf(by);
}
