/** A timed exam: tasks that are done in any order in one cluster, and marked together at the end. */
import type { Domain } from './curriculum.ts';
import type { Exam, ExamTask } from './lesson.ts';
import type { FailedAttempt } from './tasks.ts';

export type { Exam, ExamTask };

/** For each task, which of its checks hold. */
export type ExamMarks = readonly (readonly boolean[])[];

export interface ExamResult {
  readonly marks: ExamMarks;
  /** For each task, what has cost it points apart from the state at the end. */
  readonly failures: readonly (FailedAttempt | null)[];
}

/** One attempt at an exam. Its times are real ones, in ms since 1970. */
export interface ExamAttempt extends Partial<ExamResult> {
  readonly startedAt: number;
  /** The index of the task that is shown; without one, the instructions or the result are. */
  readonly shown?: number;
  readonly flagged: readonly number[];
  readonly endedAt?: number;
}

export interface Score {
  readonly earned: number;
  readonly possible: number;
}

export const earnedBy = ({ points, checks }: ExamTask, marks: readonly boolean[] = []): number =>
  (points * marks.filter(Boolean).length) / checks.length;

/** The score of all tasks, or of those of one domain. */
export function examScoreOf({ tasks }: Exam, marks: ExamMarks, domain?: Domain): Score {
  const sum = (of: (task: ExamTask, index: number) => number): number =>
    tasks.reduce((all, task, i) => (task.domain === (domain ?? task.domain) ? all + of(task, i) : all), 0);
  return { earned: sum((task, i) => earnedBy(task, marks[i])), possible: sum(({ points }) => points) };
}

/** Rounded down, so that a score that is shown as the pass mark passes. Thirds of points do not add up exactly. */
export const percentOf = ({ earned, possible }: Score): number => Math.floor((100 * earned) / possible + 1e-9);
