/** Hands a lesson's `marking: strict` down to its tasks and goals, and to their conditions. */
import type { Condition } from '../../model/steps/conditions.ts';
import { type Exercise, withExercises, withUntil } from './exercises.ts';
import type { Lesson } from './lesson.ts';

export function withMarking(lesson: Lesson): Lesson {
  const marked = <One extends Exercise>(exercise: One): One => {
    const marking = exercise.marking ?? lesson.marking;
    return marking ? withUntil({ ...exercise, marking }, strictly) : exercise;
  };
  return { ...lesson, stops: lesson.stops.map((stop) => withExercises(stop, marked)) };
}

/** A template that a paused Deployment does not run is no repair. */
const strictly = (condition: Condition): Condition =>
  isOnTemplate(condition) ? { strict: true, ...condition } : condition;

export const isOnTemplate = ({ objects = '', where = {} }: Condition): boolean =>
  objects.startsWith('Deployment') && Object.keys(where).some((path) => path.startsWith('spec.template.'));
