import { beforeEach, expect, it } from 'vitest';
import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { type LessonState, NO_LESSON } from '../../../lessons/player/store.ts';
import { note, progress } from './progress.ts';
import { noteProgress, unsolvedIn } from './solved.ts';

const tasks = [{ text: 'Do it.', until: [], solution: [] }];
const lesson: Lesson = { lesson: 2, title: 'Three', stops: ['a', 'b', 'c'].map((name) => ({ name, tasks })) };

/** Comes to the end of as many stops as are given, and says which are left. */
function play(...outcomes: readonly ('solved' | 'skipped')[]): number[] {
  const visits = outcomes.map((outcome) => ({
    at: 0,
    from: 0,
    names: {},
    marks: [{ isDone: true }],
    isSkipped: outcome === 'skipped',
  }));
  const state: LessonState = {
    ...NO_LESSON,
    lesson,
    id: 'three',
    visits,
    index: outcomes.length - 1,
    phase: 'reached',
  };
  noteProgress(state, NO_LESSON);
  return unsolvedIn(state);
}

const isDone = (): boolean => progress.getState().lessons.three?.isDone === true;

beforeEach(() => progress.setState({ lessons: {} }));

it('completes a lesson only when its skipped stop has been done, also on a later visit', () => {
  expect(play('solved', 'skipped', 'solved')).toEqual([1]);
  expect(isDone()).toBe(false);
  expect(play('skipped', 'solved')).toEqual([]);
  expect(isDone()).toBe(true);
});

it('remembers the predictions from before a restart of the browser', () => {
  const question = { ask: 'Which?', answers: [{ text: 'This', right: true }, { text: 'That' }] };
  const quiz: Lesson = { ...lesson, stops: ['a', 'b', 'c', 'd'].map((name) => ({ name, question })) };
  const at = (index: number, answers: LessonState['answers']): LessonState => ({
    ...NO_LESSON,
    lesson: quiz,
    id: 'quiz',
    index,
    answers,
    phase: 'reached',
  });
  noteProgress(at(1, { 0: 0, 1: 1 }), at(1, { 0: 0 }));
  noteProgress(at(3, { 3: 0 }), NO_LESSON);
  expect(progress.getState().lessons.quiz).toMatchObject({ isDone: true, missed: [1, 2] });
});

it('counts the stops before a place that an older version has saved', () => {
  note('three', { stop: 2 });
  play('skipped', 'skipped', 'solved');
  expect(isDone()).toBe(true);
});
