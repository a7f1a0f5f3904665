/** Where the reader stands in a lesson. Only a lesson that is being played needs this, so it is not in the store's file. */
import { type Lesson, viewAt } from '../../../lessons/format/lesson.ts';
import { type LessonPlace, type LessonState, stopOf } from './store.ts';

/** Whether the present stop's question waits for its answer. */
export function isAsking(state: LessonState): boolean {
  const { question, tasks } = stopOf(state) ?? {};
  const isAnswered = state.isAnswered || (tasks !== undefined && state.index in state.answers);
  return question !== undefined && state.phase === 'before' && !isAnswered;
}

/** Whether a saved place is one in this lesson, and not in stops that have been rewritten since. */
export const isPlaceIn = ({ revision, index }: LessonPlace, lesson: Lesson): boolean =>
  revision === lesson.revision && index < lesson.stops.length;

/** The picture of an idea shows one thing, and the steps of a story would speak of parts that it does not draw. A stop can ask for them. */
export const playsWithoutBeats = ({ lesson, index, saysOnStage }: LessonState): boolean =>
  !saysOnStage &&
  lesson !== undefined &&
  !lesson.stops[index]?.stepwise &&
  /^idea\/(?!cluster)/.test(viewAt(lesson, index) ?? '');
