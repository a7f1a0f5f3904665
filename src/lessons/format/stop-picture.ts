/** What the picture of a stop shows and allows. The page, the lesson checker and the build's still pictures agree on it. */
import { withOnly } from '../../model/objects/only-objects.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { isLessonMap } from '../../model/view-addresses.ts';
import type { Guidance } from '../../scene/kit/focus.ts';
import { isWorkedOn } from './homework.ts';
import { controlsOf, type Lesson, objectsAt, type Stop, viewAt } from './lesson.ts';
import { isHandsOn } from './tasks.ts';
import { type Arrival, usedAt } from './used-objects.ts';

/**
 * Leaves out the objects that a stop is not about. Undefined if it shows the whole cluster. `used` narrows only the map,
 * because a close-up has chosen its objects already, and may add up what all others reserve.
 */
export function narrowingAt(
  lesson: Lesson,
  index: number,
  arrival: Arrival | undefined,
): ((state: ClusterState) => ClusterState) | undefined {
  const listed = objectsAt(lesson, index);
  const isDerived = listed?.includes('used') === true;
  if (isDerived && arrival && isLessonMap(viewAt(lesson, index))) {
    const usedIn = usedAt(lesson, index, arrival);
    return (state) => withOnly(state, [...listed, ...usedIn(state)]);
  }
  const objects = isDerived ? undefined : listed;
  const isNarrowed = objects !== undefined || (isHandsOn(lesson) && !lesson.stops[index]?.goal);
  return isNarrowed ? (state) => withOnly(state, objects) : undefined;
}

/** For the picture in Learn, while no question is open. */
export const guidanceOf = (stop: Stop | undefined): Guidance => ({
  touch: stop && isWorkedOn(stop) ? controlsOf(stop) : [],
  hasNote: stop?.nudge === true,
  isSilent: false,
  isBesideTask: true,
  wrongPage: stop?.wrongPage,
  hasChart: stop?.outage !== undefined,
});

/** Whether the picture leaves out the commands that ran before the reader arrived at the stop. */
export const hidesEarlierCommands = (stop: Stop | undefined): boolean =>
  (stop?.goal ?? stop?.tasks ?? stop?.prepare ?? stop?.choices?.cards) !== undefined;
