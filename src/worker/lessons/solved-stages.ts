/** What a step's own solution makes of the cluster. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Task } from '../../model/lessons/lesson.ts';
import { ownObjectsOf } from './own-objects.ts';
import { lessonHostOf } from './performer.ts';
import { unlessStuck } from './stops.ts';
import { solveTasks } from './tasks.ts';
import { Watch } from './watch.ts';

type Stages = readonly ReadonlyMap<string, KubernetesObject>[];

/** By the cluster at the start of a stop. Its solution is played only once that matters. */
const solved = new WeakMap<SimulatedCluster, Stages | undefined>();

/** The objects before each task of the solution, and after the last. One task may undo what another has done. */
export function stagesOf(start: SimulatedCluster, tasks: readonly Task[]): Stages | undefined {
  const play = (): Stages => {
    const copy = start.fork();
    const stages: Stages[number][] = [];
    solveTasks(lessonHostOf(copy), new Watch(copy, start), tasks, [], () => stages.push(ownObjectsOf(copy)));
    return [...stages, ownObjectsOf(copy)];
  };
  if (!solved.has(start)) solved.set(start, unlessStuck(play));
  return solved.get(start);
}
