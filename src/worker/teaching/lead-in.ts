import type { SimulatedCluster } from '../../engine/cluster.ts';
import { filled, type Lesson, type Names } from '../../model/lessons/lesson.ts';
import { filesAt } from '../../model/lessons/stop-files.ts';
import { variablesOf } from '../../model/lessons/variation.ts';
import { lessonHostOf } from '../lessons/performer.ts';
import { enter, play } from '../lessons/stops.ts';
import { solveTasks } from '../lessons/tasks.ts';
import { Watch } from '../lessons/watch.ts';

/** Plays the stops that lead up to a detour, and returns the names that they have found. */
export function playLeadIn(cluster: SimulatedCluster, lesson: Lesson): Names {
  const host = lessonHostOf(cluster);
  let names = variablesOf(lesson, cluster.options.seed ?? 1);
  for (const [index, stop] of lesson.stops.entries()) {
    const files = filesAt(lesson, index);
    names = enter(host, { stop, files, names }).names;
    if (stop.tasks) solveTasks(host, new Watch(cluster), filled(stop.tasks, names), []);
    else play(host, { stop: stop.goal ? { name: stop.name, do: stop.goal.solution } : stop, files, names });
  }
  return names;
}
