/** Keeps a mistake in one task from costing the points of a later one. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition, Conditions } from '../../model/steps/conditions.ts';
import { podsOf } from '../../runs/steps/counting.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Stop, Task } from '../format/lesson.ts';
import { isCountedBy, isNamedIn, isUsedBy } from './subjects.ts';
import { mentions, NAMES_STEP } from './wording.ts';
import { objectIn, ownObjects, WORKLOADS } from './wrong-work.ts';

const KINDS = [...WORKLOADS, 'Service', 'Pod'];

/**
 * An object from an earlier stop's task that this task's condition counts on, although the student is not told so.
 * `diligent` has done the earlier tasks, and `lazy` has not.
 */
export function unnamedWorkIn(
  { text, until, solution }: Task,
  intro: string,
  diligent: SimulatedCluster,
  lazy: SimulatedCluster,
): string | undefined {
  // A Service often has the name of a Deployment that the stop prepares.
  const prepared = ownObjects(lazy, KINDS).map(({ object }) => object.metadata.name);
  return ownObjects(diligent, KINDS).find(({ object }) => {
    const { name = '' } = object.metadata;
    // A task whose solution works on the object is about it, whatever it calls it.
    const isTold = isNamedIn(`${intro} ${text}`, object) || isUsedBy(solution, object);
    return !isTold && isCountedBy(until, object) && !prepared.includes(name);
  })?.which.objects;
}

/** An object that a stop works on and that only an earlier task creates, unless the stop refers its students to that step. */
export function missingWorkIn(
  { intro, prepare = [], tasks = [], goal }: Stop,
  diligent: SimulatedCluster,
  lazy: SimulatedCluster,
): string | undefined {
  const work = [...tasks, ...(goal ? [goal] : [])];
  if (NAMES_STEP.test([intro, ...work.map(({ text }) => text)].join(' '))) return undefined;
  const steps = [...prepare, ...work.flatMap(({ solution }) => solution)];
  const others = ['Namespace', 'ConfigMap', 'Secret', 'PersistentVolumeClaim', 'ServiceAccount', 'Role', 'CronJob'];
  return ownObjects(diligent, [...KINDS, ...others]).find(
    ({ object, which }) =>
      !objectIn(lazy, which) && (isUsedBy(steps, object) || work.some(({ until = [] }) => isCountedBy(until, object))),
  )?.which.objects;
}

/** The workloads that a task names, or else those that the lesson or a task of the same stop has created. */
export function workloadsFor(
  { text, until }: Task,
  intro: string,
  { cluster, start, lazy }: Readonly<Record<'cluster' | 'start' | 'lazy', SimulatedCluster>>,
): KubernetesObject[] {
  const all = ownObjects(cluster, WORKLOADS);
  const named = all.filter(({ object }) => isNamedIn(`${intro} ${text}`, object) || isCountedBy(until, object));
  const near = all.filter(({ which }) => objectIn(lazy, which) || !objectIn(start, which));
  return (named.length > 0 ? named : near).map(({ object }) => object);
}

/**
 * Leaves out of a suggestion that pods have to be ready, if only an earlier repair makes them so. `solved` gives the
 * cluster of a student who has done this task and no other.
 */
export function withoutEarlierRepairs(
  suggested: Conditions | undefined,
  solved: () => SimulatedCluster | undefined,
): Conditions | undefined {
  const all = [suggested ?? []].flat();
  const cluster = all.some(({ are }) => are === 'ready') ? solved() : undefined;
  if (cluster === undefined) return suggested;
  const watch = new Watch(cluster);
  return all.map((one) => {
    const { are, ...existing } = one;
    return are === 'ready' && !watch.holds(one) && watch.holds(existing) ? existing : one;
  });
}

/** Whether a condition asks again for the number of pods from an earlier task, which the student is not `told` now. */
export function repeatsCount(
  { pods, are = 'ready', count, namespace, ...others }: Condition,
  told: string,
  diligent: SimulatedCluster,
  lazy: SimulatedCluster,
): boolean {
  const least = Number.parseInt(String(count), 10);
  if (pods === undefined || are !== 'ready' || Object.keys(others).length > 0 || !(least > 1)) return false;
  const countIn = (cluster: SimulatedCluster, which: Condition): number => podsOf(cluster, pods, which).length;
  const isEarlier = countIn(diligent, { namespace, are }) === least && countIn(lazy, { namespace }) === 0;
  return isEarlier && !mentions(told, String(least));
}
