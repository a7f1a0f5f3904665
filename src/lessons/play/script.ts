/** The run that a lesson's sentences describe: every stop is done by its own solution, and nothing else happens. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import { unlessStuck } from '../../model/steps/setback.ts';
import { filled, type Names } from '../../model/steps/steps.ts';
import { PATIENCE_MS, Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { Lesson, Stop } from '../format/lesson.ts';
import { filesAt } from '../format/stop-files.ts';
import { streakOf } from '../mark/goals.ts';
import { solveTasks } from '../mark/tasks.ts';
import { solvedFrom } from './solved-stages.ts';
import { enter, play } from './stops.ts';

const READING_MS = 60_000;
const LOOK_EVERY_MS = 3_000;

/** One stop of such a run. Its clusters stand still, and are worked out when they are first asked for. */
export class ScriptedStop {
  readonly start: SimulatedCluster;
  readonly data: StopData;
  private readonly lesson: Lesson;
  private readonly index: number;

  constructor(lesson: Lesson, index: number, names: Names, start: SimulatedCluster) {
    this.lesson = lesson;
    this.index = index;
    this.start = start;
    this.data = dataOf(lesson, index, names);
  }

  /** Undefined if the stop cannot be done from its start. */
  readonly end = once((): SimulatedCluster | undefined => {
    const { tasks, goal } = filled(this.data.stop, this.data.names);
    if (tasks) return solvedFrom(this.start, tasks)?.end;
    const host = stepHostOf(this.start.fork());
    if (goal === undefined) {
      play(host, this.data);
      return host.cluster;
    }
    const performer = new Performer(host, filled(this.data.files, this.data.names));
    performer.keepsFiles = true;
    performer.inTurn(goal.solution, 'goal.solution');
    for (let waited = 0; waited < PATIENCE_MS; waited += LOOK_EVERY_MS) {
      if (streakOf(host.cluster, this.data, this.start).isMet) return host.cluster;
      performer.pass(LOOK_EVERY_MS);
    }
    return undefined;
  });

  /** The same for a reader who takes a while over each task. */
  readonly slowEnd = once((): SimulatedCluster => {
    const host = stepHostOf(this.start.fork());
    const tasks = filled(this.data.stop.tasks ?? [], this.data.names);
    solveTasks(host, new Watch(host.cluster, this.start), tasks, [], () =>
      host.advanceTo(host.cluster.now + READING_MS),
    );
    return host.cluster;
  });

  private readonly next = once((): ScriptedStop | undefined => {
    const cluster = this.end()?.fork();
    if (cluster === undefined) return undefined;
    const { names } = enter(stepHostOf(cluster), dataOf(this.lesson, this.index + 1, this.data.names));
    return new ScriptedStop(this.lesson, this.index + 1, names, cluster);
  });

  /** This stop or a later one. */
  at(index: number): ScriptedStop | undefined {
    return index <= this.index ? this : this.next()?.at(index);
  }
}

const dataOf = (lesson: Lesson, index: number, names: Names): StopData => ({
  stop: lesson.stops[index] as Stop,
  files: filesAt(lesson, index),
  names,
});

/** Keeps the result, which is undefined where the lesson cannot go on. */
export function once<Result>(work: () => Result): () => Result | undefined {
  let known: { readonly result: Result | undefined } | undefined;
  return () => {
    const result = known ? known.result : unlessStuck(work);
    stopIfPartMissed();
    known = { result };
    return result;
  };
}
