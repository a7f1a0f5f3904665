import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../scripts/lesson-files.ts';
import type { Lesson, Stop } from '../model/lessons/lesson.ts';
import { flawsOfPictures } from './lesson-pictures.ts';

it.each(lessonPaths())('the pictures of %s show something, and have the controls that it allows', async (path) => {
  expect(await flawsOfPictures(lessonAt(path))).toEqual([]);
});

it.each<[Partial<Stop>, string, RegExp]>([
  [{ touch: ['targetport'] }, 'touch', /no control "targetport". Its controls are: .*targetPort/],
  [{ view: 'idea/jobs' }, 'view', /nothing to show at any time/],
  [{ view: 'machines' }, 'touch', /Only the picture of an idea/],
])('tells the author about %j', async (change, field, what) => {
  const lesson = lessonAt('src/lessons/basics/services.yaml');
  const at = lesson.stops.findIndex(({ touch }) => touch);
  const changed: Lesson = {
    ...lesson,
    stops: [...lesson.stops.slice(0, at), { ...(lesson.stops[at] as Stop), ...change }],
  };
  expect(await flawsOfPictures(changed)).toEqual([[`stops[${at}].${field}`, expect.stringMatching(what)]]);
});
