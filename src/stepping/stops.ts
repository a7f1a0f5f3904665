/** What a stop of a lesson shows and tells, on a page as in an export. */
import { filled, type Lesson, type Names, viewAt } from '../model/lessons/lesson.ts';
import { componentOf } from '../model/machines/address.ts';
import type { Beat } from '../model/protocol/story.ts';
import { isViewAddress } from '../model/view-addresses.ts';

/** Parts that are drawn by the name of something else. */
const DRAWN_AS: Readonly<Record<string, string>> = {
  'cloud-controller-manager': 'cloud',
  machine: 'workers',
  user: 'kubectl',
};

/** Whether a stop that is reached at `end` tells this step. It passes over the steps of parts that it does not show. */
export function isStepOfStop(
  { fact, actors, isOfRequests, to }: Beat,
  end: number,
  shown: readonly string[] | undefined,
): boolean {
  if (to > end || fact.say === 'nothing-changed') return false;
  if (isOfRequests) return shown?.includes('users') ?? true;
  return shown === undefined || actors.map(componentOf).some((part) => shown.includes(DRAWN_AS[part] ?? part));
}

/** The address of the view that a stop names; undefined until the values of its `$names` are known. */
export function viewOfStop(lesson: Lesson, index: number, names: Names = {}, instead?: string): string | undefined {
  const address = instead ?? filled(viewAt(lesson, index), names);
  return address !== undefined && isViewAddress(address) ? address : undefined;
}
