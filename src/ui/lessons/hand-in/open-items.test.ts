import { expect, it } from 'vitest';
import type { HandIn } from '../../../lessons/format/homework.ts';
import { homeworkOf } from '../../../lessons/homework/homework.ts';
import { COMPLETE_EXAMPLE, lessonOf } from '../../../lessons/homework/test-example.ts';
import { openItemsOf } from './open-items.ts';

const { lesson } = homeworkOf(lessonOf(COMPLETE_EXAMPLE));
const typed = { inputs: [{ ms: 1, terminal: '1', type: 'ls\n' }] };
const openIn = (work: Partial<HandIn>, isDone = false): string[] =>
  openItemsOf(lesson, work as HandIn, isDone ? ['1.1'] : []).map(({ label, why }) => `${label} ${why}`);

it('finds what is missing in the stops that a student has seen', () => {
  expect(openIn({ stops: [{}, {}] })).toEqual(['1.1 skipped', '1.2 skipped', '2 unanswered']);
  // The page does not know the condition of the second task.
  expect(openIn({ stops: [typed, { answer: 0 }] })).toEqual(['1.1 undone', '1.2 unchecked']);
  expect(openIn({ stops: [typed, {}], earlier: { 1: { answer: 0 } } }, true)).toEqual(['1.2 unchecked']);
});
