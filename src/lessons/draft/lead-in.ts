import type { SimulatedCluster } from '../../engine/cluster.ts';
import { filled, type Names } from '../../model/steps/steps.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Lesson } from '../format/lesson.ts';
import { filesAt } from '../format/stop-files.ts';
import { variablesOf } from '../format/variation.ts';
import { solveTasks } from '../mark/tasks.ts';
import { enter, play } from '../play/stops.ts';

/** Plays the stops that lead up to a detour, and returns the names that they have found. */
export function playLeadIn(cluster: SimulatedCluster, lesson: Lesson): Names {
  const host = stepHostOf(cluster);
  let names = variablesOf(lesson, cluster.options.seed ?? 1);
  for (const [index, stop] of lesson.stops.entries()) {
    const files = filesAt(lesson, index);
    names = enter(host, { stop, files, names }).names;
    if (stop.tasks) solveTasks(host, new Watch(cluster), filled(stop.tasks, names), []);
    else play(host, { stop: stop.goal ? { name: stop.name, do: stop.goal.solution } : stop, files, names });
  }
  return names;
}
