/** Tasks, goals and the tasks of an exam are marked alike, and are called exercises. */
import type { Condition, Conditions } from '../../model/steps/conditions.ts';
import type { ExamTask, Goal, Stop, Task } from './lesson.ts';

export type Exercise = Task | Goal | ExamTask;

/** A copy of a stop in which each exercise has been changed. */
export function withExercises(stop: Stop, change: <One extends Exercise>(exercise: One) => One): Stop {
  const { tasks, goal, exam } = stop;
  return {
    ...stop,
    ...(tasks && { tasks: tasks.map(change) }),
    ...(goal && { goal: change(goal) }),
    ...(exam && { exam: { ...exam, tasks: exam.tasks.map(change) } }),
  };
}

/** A copy of an exercise in which each condition of its `until` has been changed. */
export function withUntil<One extends Exercise>(exercise: One, change: (condition: Condition) => Condition): One {
  const changed = (until: Conditions): Conditions =>
    Array.isArray(until) ? until.map(change) : change(until as Condition);
  if ('checks' in exercise)
    return { ...exercise, checks: exercise.checks.map((check) => ({ ...check, until: changed(check.until) })) };
  return exercise.until ? { ...exercise, until: changed(exercise.until) } : exercise;
}
