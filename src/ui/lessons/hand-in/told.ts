import { type LessonState, stopOf } from '../player/store.ts';

/** The texts of the present step. A name from an earlier one may be this one's answer. */
export function toldIn(state: LessonState): string {
  const { intro, tasks = [] } = stopOf(state) ?? {};
  return [intro, ...tasks.map(({ text }) => text)].join(' ');
}
