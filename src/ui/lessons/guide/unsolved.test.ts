import { expect, it } from 'vitest';
import { isUnsolved } from './unsolved.ts';

it('only a right answer and finished tasks earn a tick', () => {
  const stop = { name: 'One' };
  const asking = { ...stop, question: { ask: 'Well?', answers: [{ text: 'Yes', right: true }, { text: 'No' }] } };
  expect([0, 1, undefined].map((answer) => isUnsolved(asking, undefined, answer))).toEqual([false, true, true]);
  expect([true, false].map((isDone) => isUnsolved(stop, [{ isDone }]))).toEqual([false, true]);
  expect(isUnsolved({ ...stop, writtenAnswer: { points: 1 } })).toBe(true);
});
