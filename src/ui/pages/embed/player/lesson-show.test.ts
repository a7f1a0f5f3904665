import { expect, it } from 'vitest';
import { lessonAt } from '../../../../../scripts/texts/lesson-files.ts';
import { releasedTextsOf } from '../../../../../scripts/texts/released-lessons.ts';
import { COURSE } from '../../../../lessons/course/course.ts';
import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { indexOfStop } from '../../../../lessons/released/stop-names.ts';
import { withStops } from './lesson-show.ts';

const ours = (id: string) => ({ id, source: lessonAt(`src/lessons/course/basics/${id}.yaml`) });

it.each(COURSE.basics)('an embed can still name every stop that %s was released with', async (id) => {
  const found = ours(id);
  for (const { name } of releasedTextsOf(id).flatMap(({ lesson }) => lesson.stops)) {
    const { source } = await withStops(found, [name]);
    expect(indexOfStop(source as Lesson, name), name).toBeGreaterThanOrEqual(0);
  }
});

it('plays the present lesson for its own stops, and for a name that it never had', async () => {
  const found = ours('deployments');
  expect(await withStops(found, ['Say how many', 3])).toBe(found);
  expect(await withStops(found, ['No such stop'])).toBe(found);
});

it.each(['Das Tempo bestimmen', 'Pod a pod'])('finds a lost stop by its released translation %s', async (name) => {
  const lesson = (await withStops(ours('rolling-updates'), [name])).source as Lesson;
  expect(lesson.stops[indexOfStop(lesson, name)]?.name).toBe('Set the pace');
});
