/** Notices a task that is done before the one that it has to follow. */

import { type Condition, isTriedInCopy, leavesOf } from '../../model/steps/conditions.ts';
import { hashOf } from '../../model/text/hash.ts';
import { podsOf } from '../../runs/steps/counting.ts';
import { performerInCopy } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Task } from '../format/lesson.ts';
import { conditionsOf } from './invariants.ts';
import { looksBack } from './lasting-conditions.ts';

const UNDER_WAY_MS = 90_000;

/** Changes when the task is done once more. */
export function tallyOf(watch: Watch, task: Task): number {
  const counts = conditionsOf(task)
    .flatMap(leavesOf)
    .map((one) => {
      if (one.ran ?? one.output ?? one.restarts) return watch.count(one);
      if (!one.pods || (one.are !== 'new' && one.are !== 'old')) return 0;
      return podsOf(watch.cluster, one.pods, { namespace: one.namespace }).map(({ metadata }) => metadata.uid);
    });
  return hashOf(JSON.stringify(counts));
}

/** What shows that the reader has acted on a task. Its other conditions may follow from the task before it. */
export function signsOf(task: Task): Condition[] {
  const cheap = conditionsOf(task).filter((one) => !isTriedInCopy(one));
  const events = cheap.filter((one) => !one.stoppedApps && leavesOf(one).some(looksBack));
  return events.length > 0 ? events : cheap;
}

/** By cluster: until when the task before is known to be under way. */
const excused = new WeakMap<object, number>();

/** Whether the reader has done a task, but not yet their part of the one before it. */
export function isEarly(watch: Watch, task: Task, previous: Task): boolean {
  const { cluster, start } = watch;
  const signs = signsOf(task);
  if (cluster.now <= (excused.get(cluster) ?? -1) || !watch.holds(signs)) return false;
  // A task that puts something back holds from the start.
  if (new Watch(start).holds(signs)) return false;
  const ahead = performerInCopy(cluster, start);
  const isUnderWay = ahead.waitFor(previous.until, UNDER_WAY_MS);
  if (isUnderWay) excused.set(cluster, ahead.watch.cluster.now);
  return !isUnderWay;
}
