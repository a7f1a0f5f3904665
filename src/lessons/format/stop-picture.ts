/** What the picture of a stop shows and allows. The page, the lesson checker and the build's still pictures agree on it. */
import { withOnly } from '../../model/objects/only-objects.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import type { Guidance } from '../../scene/kit/focus.ts';
import { isWorkedOn } from './homework.ts';
import { controlsOf, type Lesson, objectsAt, type Stop } from './lesson.ts';
import { isHandsOn } from './tasks.ts';

/** Leaves out the objects that a stop is not about. Undefined if it shows the whole cluster. */
export function narrowingAt(lesson: Lesson, index: number): ((state: ClusterState) => ClusterState) | undefined {
  const objects = objectsAt(lesson, index);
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
