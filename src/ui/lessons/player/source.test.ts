// @module-tag slow

import { expect, it } from 'vitest';
import { releasedIds, releasedTextsOf } from '../../../../scripts/texts/released-lessons.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { EXAMPLE, lessonOf } from '../../../lessons/homework/test-example.ts';
import { playAlike } from '../../../lessons/released/released-texts.ts';
import { lessonAsSaved, lessonNamed, lessonOrLastText } from './source.ts';
import { type LessonPlace, NO_LESSON, placeOf } from './store.ts';

const place: LessonPlace = { edition: 2, index: 0, phase: 'before', answers: {}, visits: [] };
const rewritten = { ...lessonOf(EXAMPLE), revision: 1_000 };

it('a place in any released revision opens in that text after a rewrite', async () => {
  for (const id of releasedIds()) {
    // A later text of the same revision stands for the earlier ones.
    const byRevision = new Map(releasedTextsOf(id).map((text) => [text.lesson.revision, text]));
    for (const [revision, { lesson, release }] of byRevision)
      expect(await lessonAsSaved(id, { ...place, revision }, rewritten), id).toEqual({ lesson, release });
  }
});

it('a place in the present revision opens in that, and one from a later revision in none', async () => {
  const lesson = await lessonNamed('scheduler');
  expect(await lessonAsSaved('scheduler', { ...place, revision: lesson?.revision })).toEqual({ lesson });
  expect(await lessonAsSaved('scheduler', { ...place, revision: 99 })).toBeUndefined();
});

it('an answer that the first release saved is still the same answer, also when it is saved again', async () => {
  const first = await lessonAsSaved('control-plane-down', { ...place, edition: undefined });
  expect(first?.lesson.stops[0]?.question?.answers[1]?.text).toBe('Nothing');
  const again = await lessonAsSaved('control-plane-down', placeOf({ ...NO_LESSON, ...first }));
  expect(again).toEqual(first);
  expect(playAlike(again?.lesson as Lesson, (await lessonNamed('control-plane-down')) as Lesson)).toBe(false);
});

it('a name that no release had leads to no lesson', async () => {
  expect(await lessonOrLastText('constructor')).toBeUndefined();
});
