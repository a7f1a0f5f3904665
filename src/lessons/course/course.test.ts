import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../../scripts/texts/lesson-files.ts';
import { filled } from '../../model/steps/steps.ts';
import { MISCONCEPTIONS } from '../format/misconceptions.ts';
import { variablesOf } from '../format/variation.ts';
import { COURSE } from './course.ts';

const paths = Object.entries(COURSE).flatMap(([shelf, ids]) =>
  ids.map((id) => `src/lessons/course/${shelf}/${id}.yaml`),
);
const lessons = paths.map(lessonAt);
const stops = lessons.flatMap((lesson) => filled(lesson.stops, variablesOf(lesson)));

it('has every lesson of its folders', () => {
  expect(paths.toSorted()).toEqual(lessonPaths().filter((path) => (path.split('/').at(-2) ?? '') in COURSE));
});

it.each(['basics', 'advanced'] as const)('opens every lesson of %s with the shop', (group) => {
  for (const { title, stops } of lessons.filter((_, i) => paths[i]?.includes(`/${group}/`))) {
    // A subject that the map cannot draw gets its close-up, with the shop above it.
    const isOnMap = stops[0]?.view === 'idea/cluster' && stops[0].show?.includes('users');
    expect(isOnMap || stops[0]?.shop, title).toBe(true);
  }
});

it('meets at least forty of the fifty misconceptions', () => {
  const named = stops.flatMap(({ question }) => question?.answers.map(({ misconception }) => misconception));
  expect(Object.keys(MISCONCEPTIONS)).toHaveLength(50);
  expect(Object.keys(MISCONCEPTIONS).filter((name) => named.includes(name)).length).toBeGreaterThanOrEqual(40);
});

it('has enough questions for a review', () => {
  for (const { title, stops } of lessons.filter((_, i) => /\/(basics|advanced|chapters|paths)\//.test(paths[i] ?? '')))
    expect(stops.filter(({ question }) => question).length, title).toBeGreaterThan(1);
});

it('can be read without a run: no sentence has a name to be filled in', () => {
  expect(
    stops.flatMap(({ intro, say, question }) => [intro, say, question?.ask]).filter((text) => text?.includes('$')),
  ).toEqual([]);
});
