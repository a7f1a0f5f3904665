/** Makes the conditions of tasks and goals `strict` where work that only looks right would meet them. */
import type { Condition, Conditions } from '../../model/steps/conditions.ts';
import { type Exercise, withExercises, withUntil } from './exercises.ts';
import type { Lesson } from './lesson.ts';

export function withStrictConditions(lesson: Lesson): Lesson {
  const marked = <One extends Exercise>(exercise: One): One =>
    withUntil(exercise, (condition) => strictly(condition, exercise));
  return { ...lesson, stops: lesson.stops.map((stop) => withExercises(stop, marked)) };
}

/** Each of several ways is as strict as it would be alone. */
function strictly(condition: Condition, exercise: Exercise): Condition {
  const changed = (way: Conditions): Conditions =>
    Array.isArray(way) ? way.map((one) => strictly(one, exercise)) : strictly(way as Condition, exercise);
  if (condition.any) return { ...condition, any: condition.any.map(changed) };
  // A command that fails earns nothing. One that is forbidden counts even if it fails.
  const isCommand = condition.ran !== undefined && condition.count !== 0;
  return isCommand || needsStrict(condition, exercise) ? { strict: true, ...condition } : condition;
}

/** A template that a paused Deployment does not run is no repair. What is only printed counts if that is the solution. */
function needsStrict(condition: Condition, { solution }: Exercise): boolean {
  if (condition.output === undefined) return isOnTemplate(condition);
  return solution.length > 0 && !solution.some((step) => typeof step === 'string' && ONLY_PRINTS.test(step));
}

const ONLY_PRINTS = /--dry[-_]run|--local\b|\b(echo|printf)\b/;

export const isOnTemplate = ({ objects = '', where = {} }: Condition): boolean =>
  objects.startsWith('Deployment') && Object.keys(where).some((path) => path.startsWith('spec.template.'));
