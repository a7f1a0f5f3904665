/** What the picture of a stop shows and allows. The page, the lesson checker and the build's still pictures agree on it. */
import { withOnly } from '../../model/objects/only-objects.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { isLessonMap } from '../../model/view-addresses.ts';
import { illustration, type Staging } from '../../scene/kit/staging.ts';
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

/** How Learn stages its views. Only the `allowed` controls work. */
export const besideTask = (allowed: readonly string[] = [], ...more: readonly Staging[]): Staging =>
  illustration(
    allowed,
    { parts: { system: true, aids: true, shop: true }, room: { isShared: true }, controls: { areTyped: true } },
    ...more,
  );

/** For the picture of a stop in Learn, while no question is open. */
export const stagingOf = (stop: Stop | undefined, ...more: readonly Staging[]): Staging =>
  besideTask(
    stop && isWorkedOn(stop) ? controlsOf(stop) : [],
    { parts: { hints: stop?.nudge === true, chart: stop?.outage === undefined }, wrongPage: stop?.wrongPage },
    { secrets: { causes: stop?.exam !== undefined } },
    ...more,
  );

/** Whether the picture leaves out the commands that ran before the reader arrived at the stop. */
export const hidesEarlierCommands = (stop: Stop | undefined): boolean =>
  (stop?.goal ?? stop?.tasks ?? stop?.prepare ?? stop?.choices?.cards) !== undefined;
