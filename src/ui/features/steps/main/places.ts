import type { Beat } from '../../../../model/protocol/story.ts';
import type { Hop } from '../../../session/point-out.ts';

/** The wires that a step's messages took, and its actor and what that has changed, which travel on none. */
export function placesOf({ messages, actors, objects, isOfRequests }: Beat): Hop[] {
  const parts = isOfRequests ? ['users'] : [...actors, ...objects.slice(0, 1)];
  return [...messages.map(({ from, to }) => ({ from, to })), ...parts.map((part) => ({ from: part, to: part }))];
}
