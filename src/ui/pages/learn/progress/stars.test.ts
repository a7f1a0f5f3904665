import { expect, it } from 'vitest';
import { lessonAt } from '../../../../../scripts/texts/lesson-files.ts';
import type { Visit } from '../../../../lessons/walk/visits.ts';
import { type LessonState, NO_LESSON } from '../../../lessons/player/store.ts';
import { progress } from './progress.ts';
import { noteProgress } from './solved.ts';
import { earnedIn, isWon } from './stars.ts';

const visit: Visit = { at: 0, from: 0, names: {}, marks: [{ isDone: true }] };
const lesson = lessonAt('src/lessons/course/basics/first-pod.yaml');

const atCrash = (answer: number, change?: Partial<Visit>): LessonState => ({
  ...NO_LESSON,
  lesson,
  id: 'first-pod',
  index: 2,
  phase: 'reached',
  answers: { 2: answer },
  visits: [visit, visit, { ...visit, ...change }],
});

it('rewards a right prediction and own work, once the stop is over', () => {
  expect(earnedIn(atCrash(1))).toEqual(['predicted', 'solved']);
  expect(earnedIn(atCrash(0, { sawSolution: true }))).toEqual([]);
  expect(earnedIn(atCrash(1, { isSkipped: true }))).toEqual([]);
  expect(earnedIn({ ...atCrash(1), phase: 'before' })).toEqual([]);
});

it('adds up the stars of several visits, and counts each once', () => {
  for (const state of [atCrash(0), atCrash(0), atCrash(1, { sawSolution: true })]) noteProgress(state, NO_LESSON);
  expect(progress.getState().lessons['first-pod']?.earned).toEqual(['2/solved', '2/predicted']);
});

it('gives a second star for a puzzle', () => {
  const index = lesson.stops.findIndex(({ cook }) => cook?.defeat);
  expect(earnedIn({ ...atCrash(0), index, visits: lesson.stops.map(() => visit) })).toEqual(['solved', 'reasoned']);
});

it('rates a challenge by help and by moves', () => {
  const fixed = { ...atCrash(0), index: 0, lesson: lessonAt('src/lessons/course/challenges/no-answer.yaml') };
  expect(earnedIn({ ...fixed, moves: 1 })).toEqual(['fixed', 'unaided', 'par']);
  expect(earnedIn({ ...fixed, moves: 2 })).toEqual(['fixed', 'unaided']);
  expect(earnedIn({ ...fixed, moves: 1, sawSolution: true })).toEqual(['fixed']);
});

it('celebrates the last task, and no prediction', () => {
  const index = lesson.stops.length - 1;
  expect(isWon({ ...atCrash(0), index, visits: lesson.stops.map(() => visit) })).toBe(true);
  expect([atCrash(0), atCrash(1)].map(isWon)).toEqual([false, false]);
});
