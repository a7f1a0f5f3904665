/** Makes the conditions of tasks and goals `strict` where work that only looks right would meet them. */
import type { Condition } from '../../model/steps/conditions.ts';
import { type Exercise, withExercises, withUntil } from './exercises.ts';
import type { Lesson } from './lesson.ts';

export function withStrictConditions(lesson: Lesson): Lesson {
  const marked = <One extends Exercise>(exercise: One): One =>
    withUntil(exercise, (condition) => (needsStrict(condition, exercise) ? { strict: true, ...condition } : condition));
  return { ...lesson, stops: lesson.stops.map((stop) => withExercises(stop, marked)) };
}

/** A template that a paused Deployment does not run is no repair. What is only printed counts if that is the solution. */
function needsStrict(condition: Condition, { solution }: Exercise): boolean {
  if (condition.output === undefined) return isOnTemplate(condition);
  return solution.length > 0 && !solution.some((step) => typeof step === 'string' && ONLY_PRINTS.test(step));
}

const ONLY_PRINTS = /--dry[-_]run|--local\b|\b(echo|printf)\b/;

export const isOnTemplate = ({ objects = '', where = {} }: Condition): boolean =>
  objects.startsWith('Deployment') && Object.keys(where).some((path) => path.startsWith('spec.template.'));
