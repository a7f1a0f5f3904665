/** Proves an exam: nothing is earned at the start, each solution earns only its own task, and together they earn all. */

import { filled } from '../../model/steps/steps.ts';
import { Performer, type StepHost } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { ExamMarks } from '../format/exam.ts';
import { variablesOf } from '../format/variation.ts';
import { markExam } from '../mark/exams.ts';
import { followInvariants } from '../mark/invariants.ts';
import type { Flaw } from './flaw.ts';

export function flawsOfExam(host: StepHost, stopData: StopData): Flaw[] {
  const { cluster } = host;
  const tasks = filled(stopData.stop.exam?.tasks ?? [], stopData.names);
  const start = cluster.fork();
  followInvariants(new Watch(cluster, start), tasks);
  const free = checksWhere(markExam(cluster, stopData), true, 'This is earned without doing anything. Ask for more.');
  if (free.length > 0) return free;
  const performer = new Performer(host, filled(stopData.files, stopData.names));
  performer.keepsFiles = true;
  const left = orderOf(tasks.length, cluster.options.seed ?? 1);
  for (let i = left.shift(); i !== undefined; i = left.shift()) {
    performer.inTurn(tasks[i]?.solution ?? [], `exam.tasks[${i}].solution`, true);
    for (const [k, { until }] of tasks[i]?.checks.entries() ?? [])
      performer.until(until, `exam.tasks[${i}].checks[${k}].until`);
    const watch = new Watch(cluster, start);
    const marks = tasks.map(({ checks }, other) =>
      left.includes(other) ? checks.map(({ until }) => watch.holds(until)) : [],
    );
    const what = `The solution of "${tasks[i]?.title}" earns this too. Keep the tasks apart.`;
    const given = checksWhere(marks, true, what);
    if (given.length > 0) return given;
  }
  return checksWhere(
    markExam(cluster, stopData, start),
    false,
    'This holds after its solution, but not once all tasks are solved. Keep the tasks apart.',
  );
}

const checksWhere = (marks: ExamMarks, isEarned: boolean, what: string): Flaw[] =>
  marks.flatMap((checks, i) =>
    checks.flatMap((mark, k): Flaw[] => (mark === isEarned ? [[`exam.tasks[${i}].checks[${k}].until`, what]] : [])),
  );

/** Tasks can be done in any order, so each seed tries another. */
function orderOf(count: number, seed: number): number[] {
  const indexes = [...Array(count).keys()];
  const vary = Object.fromEntries(indexes.map((i) => [`turn${i}`, indexes]));
  return Object.values(variablesOf({ vary }, seed)).map(Number);
}
