import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../../scripts/texts/lesson-files.ts';

const stops = lessonPaths().flatMap((path) =>
  lessonAt(path).stops.map((stop) => ({ ...stop, place: `${path}: ${stop.name}` })),
);
const questions = stops.flatMap(({ question, place }) => (question ? { ...question, place } : []));

it('every question has three or four different answers', () => {
  const odd = questions.filter(({ answers }) => ![3, 4].includes(new Set(answers.map(({ text }) => text)).size));
  expect(odd.map(({ place }) => place)).toEqual([]);
});

it('every question of the course says where its answer can be seen', () => {
  const own = questions.filter(({ place }) => /basics|advanced|chapters|paths|first-visit/.test(place));
  expect(own.filter(({ evidence }) => !evidence).map(({ place }) => place)).toEqual([]);
});

it.each<[string, (lengths: number[]) => number]>([
  ['first', () => 0],
  ['second', () => 1],
  ['third', () => 2],
  ['last', (lengths) => lengths.length - 1],
  ['longest', (lengths) => lengths.indexOf(Math.max(...lengths))],
  ['shortest', (lengths) => lengths.indexOf(Math.min(...lengths))],
])('always choosing the %s answer is little better than guessing', (_, choose) => {
  const right = questions.filter(({ answers }) => answers[choose(answers.map(({ text }) => text.length))]?.right);
  expect(right.length / questions.length).toBeLessThan(0.42);
});

it('where the text asks for a cut, the reader makes it', () => {
  const cuts = stops.filter(({ intro = '' }) => /(^|\. |Now )(cut|switch off|split|plug) /i.test(intro));
  expect(cuts.length).toBeGreaterThan(5);
  expect(cuts.filter((stop) => stop.do && !stop.buttonAt).map(({ place }) => place)).toEqual([]);
});
