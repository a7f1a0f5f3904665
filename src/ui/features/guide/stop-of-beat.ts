import type { Stop } from '../../../model/lessons/lesson.ts';
import type { ToldBeat } from '../../session/story.ts';

/** A beat belongs to the stop at which its story began, or to a later one without acts that the story has gone on into. */
export function stopOfBeat(
  stops: readonly Stop[],
  reachedAt: readonly number[],
  { since, at }: Pick<ToldBeat, 'since' | 'at'>,
): number {
  let index = reachedAt.filter((time) => time <= since).length;
  while (at > (reachedAt[index] ?? at) && stops[index + 1]?.until && !stops[index + 1]?.do) index++;
  return index;
}
