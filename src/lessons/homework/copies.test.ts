import { expect, it } from 'vitest';
import type { HandIn } from '../format/homework.ts';
import type { Lesson } from '../format/lesson.ts';
import { likenessOf, tracesOf } from './copies.ts';
import { signatureOf } from './homework.ts';

const SOLUTION = ['kubectl run a --image=nginx', 'kubectl label pod a x=y', 'kubectl delete pod a'];
const CLUMSY = ['kubeclt run a', 'kubectl run a --img nginx', 'kubectl lable pod a x=y'];
const TIMES = [4_211, 9_873, 21_040];
const OTHER_TIMES = [5_120, 8_004, 30_777];
const lesson: Lesson = {
  lesson: 2,
  title: 'Lab',
  vary: { app: ['a', 'b'] },
  stops: [{ name: 'One', tasks: [{ text: 'Do it.', until: [], solution: SOLUTION }] }],
};

const workOf = (lines: readonly string[], times: readonly number[], seed: number): HandIn => ({
  format: 'orrery-hand-in',
  version: 1,
  student: '',
  of: signatureOf(lesson),
  seed,
  names: {},
  stops: [{ inputs: lines.map((line, i) => ({ ms: times[i] ?? 0, terminal: '1', type: `${line}\n` })) }],
});

function likenessIn(...works: HandIn[]): string | undefined {
  const traces = tracesOf(lesson, works);
  return likenessOf(traces.get(works[0]), traces.get(works[1]));
}

it('a copy is found after its commands, its times or both have been edited', () => {
  const original = workOf(CLUMSY, TIMES, 7);
  const shifted = TIMES.map((ms) => ms + 137);
  const spaced = CLUMSY.map((line) => line.replace(' ', '  '));
  expect(likenessIn(original, workOf(SOLUTION, shifted, 8))).toBe('sameTimes');
  expect(likenessIn(original, workOf(spaced, OTHER_TIMES, 8))).toBe('sameCommands');
  expect(likenessIn(original, workOf(SOLUTION, OTHER_TIMES, 7))).toBe('sameSeed');
});

it('the solution, what much of the class has, and no work at all are no sign of copying', () => {
  expect(likenessIn(workOf(SOLUTION, TIMES, 7), workOf(SOLUTION, OTHER_TIMES, 8))).toBeUndefined();
  expect(likenessIn(...[TIMES, OTHER_TIMES, [], []].map((times) => workOf(CLUMSY, times, 7)))).toBeUndefined();
  expect(likenessIn(workOf([], [], 1), workOf([], [], 1))).toBeUndefined();
});
