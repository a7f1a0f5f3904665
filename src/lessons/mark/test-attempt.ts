/** Plays steps as a reader's attempt at a stop, and marks them with the code that the page uses. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import { type Setback, SetbackError } from '../../model/steps/setback.ts';
import { filled, type Step } from '../../model/steps/steps.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { ExamMarks } from '../format/exam.ts';
import type { TaskMark } from '../format/tasks.ts';
import { markExam } from './exams.ts';
import { streakOf } from './goals.ts';
import { exercisesOf, followInvariants } from './invariants.ts';
import { tickTasks } from './tasks.ts';

const GOAL_EVERY_MS = 3_000;

export interface Attempt {
  readonly passes: boolean;
  /** One for each task, or one for the goal. */
  readonly marks: readonly TaskMark[];
  readonly examMarks?: ExamMarks;
  /** A step was refused or never ended, and those after it were not played. */
  readonly setback?: Setback;
  /** The copy in which it was played. */
  readonly cluster: SimulatedCluster;
}

/** `start` is a cluster in which the stop has just been entered, and stays as it is. The last step gets `waitMs` to work. */
export function playAttempt(
  start: SimulatedCluster,
  stopData: StopData,
  steps: readonly Step[],
  waitMs = 60_000,
): Attempt {
  const { stop, files, names } = stopData;
  const cluster = start.fork();
  const watch = new Watch(cluster, start);
  followInvariants(watch, exercisesOf(stopData));
  const performer = new Performer(stepHostOf(cluster), filled(files, names), watch);
  performer.keepsFiles = true;
  const tasks = filled(stop.tasks, names);
  let marks: readonly TaskMark[] = [];
  let goalSeenAt = Number.NEGATIVE_INFINITY;
  const passes = (): boolean => marks.length > 0 && marks.every(({ isDone }) => isDone);
  performer.onLook = () => {
    if (tasks) marks = tickTasks(watch, tasks, marks);
    if (!stop.goal || passes() || cluster.now < goalSeenAt + GOAL_EVERY_MS) return;
    goalSeenAt = cluster.now;
    const { isMet, failure } = streakOf(cluster, stopData, start);
    marks = [{ isDone: isMet, ...(failure && { failure }) }];
  };
  let setback: Setback | undefined;
  try {
    performer.inTurn(filled(steps, names), 'steps');
    if (!stop.exam) performer.pass(waitMs, () => marks.every(({ isDone, failure }) => isDone || failure));
  } catch (error) {
    if (!(error instanceof SetbackError)) throw error;
    setback = error.setback;
  }
  const examMarks = stop.exam && markExam(cluster, stopData, start);
  if (examMarks) marks = examMarks.map((checks) => ({ isDone: checks.every(Boolean) }));
  return { passes: passes(), marks, examMarks, setback, cluster };
}
