/** What a stop's own solution makes of the cluster. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { unlessStuck } from '../../model/steps/setback.ts';
import { ownObjectsOf } from '../../runs/steps/own-objects.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Task } from '../format/lesson.ts';
import { solveTasks } from '../mark/tasks.ts';

type Stages = readonly ReadonlyMap<string, KubernetesObject>[];

interface Solved {
  /** Before each task, and after the last. */
  readonly stages: readonly SimulatedCluster[];
  readonly end: SimulatedCluster;
}

/** By the cluster at the start of a stop. Its solution is played only once that matters. */
const solved = new WeakMap<SimulatedCluster, Solved | undefined>();

/** The objects before each task of the solution, and after the last. One task may undo what another has done. */
export const stagesOf = (start: SimulatedCluster, tasks: readonly Task[]): Stages | undefined =>
  solvedFrom(start, tasks)?.stages.map((stage) => ownObjectsOf(stage));

/** Undefined if the solution does not work from there. */
export function solvedFrom(start: SimulatedCluster, tasks: readonly Task[]): Solved | undefined {
  const play = (): Solved => {
    const copy = start.fork();
    const stages: SimulatedCluster[] = [];
    solveTasks(stepHostOf(copy), new Watch(copy, start), tasks, [], () => stages.push(copy.fork()));
    return { stages: [...stages, copy.fork()], end: copy };
  };
  if (!solved.has(start)) {
    const result = unlessStuck(play);
    stopIfPartMissed();
    solved.set(start, result);
  }
  return solved.get(start);
}
