import { expect, it } from 'vitest';
import { EXAMPLE, lessonOf } from '../../../lessons/homework/test-example.ts';
import { isPlaceIn } from './standing.ts';
import { NO_LESSON, placeOf } from './store.ts';

it('a place that was saved before its lesson was rewritten is not resumed', () => {
  const lesson = lessonOf(EXAMPLE);
  const rewritten = { ...lesson, revision: 2 };
  const old = placeOf({ ...NO_LESSON, lesson, index: 1 });
  expect(isPlaceIn(old, lesson)).toBe(true);
  expect(isPlaceIn(old, rewritten)).toBe(false);
  expect(isPlaceIn(old, { ...lesson, stops: lesson.stops.slice(0, 1) })).toBe(false);
  expect(isPlaceIn(placeOf({ ...NO_LESSON, lesson: rewritten, index: 1 }), rewritten)).toBe(true);
});
