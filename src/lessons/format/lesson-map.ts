/** A lesson that shows a map at any stop has it throughout, and its other views are close-ups of that map. */
import { isLessonMap } from '../../model/view-addresses.ts';
import { type Lesson, shownAt } from './lesson.ts';

export interface LessonMap {
  readonly address: string;
  readonly only?: readonly string[];
  readonly layers?: string;
}

/** As the last stop on the map has left it, or else as the first one will show it. */
export function mapAt(lesson: Lesson, index: number): LessonMap | undefined {
  const first = lesson.stops.findIndex(({ view }) => isLessonMap(view));
  const stops = lesson.stops.slice(0, Math.max(first, index) + 1);
  const address = stops.findLast(({ view }) => isLessonMap(view))?.view;
  const layers = stops.findLast(({ choices }) => choices?.layers !== undefined)?.choices?.layers;
  return address === undefined ? undefined : { address, only: shownAt(lesson, stops.length - 1), layers };
}
