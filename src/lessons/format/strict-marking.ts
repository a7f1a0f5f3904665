/** Makes the conditions of tasks and goals `strict` where work that only looks right would meet them. */
import type { Condition, Conditions } from '../../model/steps/conditions.ts';
import { type Exercise, withExercises, withUntil } from './exercises.ts';
import type { Lesson } from './lesson.ts';

export function withStrictConditions(lesson: Lesson): Lesson {
  const marked = <One extends Exercise>(exercise: One): One =>
    withUntil(exercise, (condition) =>
      needsStrict(condition, exercise) ? { strict: true, ...condition } : withoutFailedCommands(condition),
    );
  return { ...lesson, stops: lesson.stops.map((stop) => withExercises(stop, marked)) };
}

/** A command that fails earns nothing, also as one of several ways. One that is forbidden counts even if it fails. */
function withoutFailedCommands(condition: Condition): Condition {
  const changed = (way: Conditions): Conditions =>
    Array.isArray(way) ? way.map(withoutFailedCommands) : withoutFailedCommands(way as Condition);
  if (condition.any) return { ...condition, any: condition.any.map(changed) };
  return condition.ran === undefined || condition.count === 0 ? condition : { strict: true, ...condition };
}

/** A template that a paused Deployment does not run is no repair. What is only printed counts if that is the solution. */
function needsStrict(condition: Condition, { solution }: Exercise): boolean {
  if (condition.output === undefined) return isOnTemplate(condition);
  return solution.length > 0 && !solution.some((step) => typeof step === 'string' && ONLY_PRINTS.test(step));
}

const ONLY_PRINTS = /--dry[-_]run|--local\b|\b(echo|printf)\b/;

export const isOnTemplate = ({ objects = '', where = {} }: Condition): boolean =>
  objects.startsWith('Deployment') && Object.keys(where).some((path) => path.startsWith('spec.template.'));
