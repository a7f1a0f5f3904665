import { expect, it, vi } from 'vitest';
import { EXAMPLE } from '../../lessons/test-example.ts';
import type { LineListeners } from '../../worker/line.ts';
import { openEngine } from '../../worker/open.ts';
import type { ToWorker } from '../../worker/protocol.ts';
import { cluster } from '../store/cluster.ts';
import { story } from '../store/story.ts';
import { answer, goTo, next, openLesson, previous, skip } from './runner.ts';
import { isAtEnd, lessonStore, sentenceOf, stopOf } from './store.ts';

vi.stubGlobal('document', { addEventListener: () => {} });
vi.stubGlobal('matchMedia', () => ({ matches: true }));
vi.mock('../../worker/recorded.ts', () => ({ isRecorded: () => false }));
vi.mock('../../worker/line.ts', () => ({
  openLine({ hear }: LineListeners) {
    const post = openEngine((message) => queueMicrotask(() => hear(message)));
    return { post: (message: ToWorker) => queueMicrotask(() => post(message)) };
  },
}));

const state = lessonStore.getState;
const until = (holds: () => boolean) => vi.waitUntil(holds, { timeout: 200_000, interval: 5 });
const run = () => cluster().query({ ask: 'run' });

it('beat by beat, back and forth, or in one jump: a lesson is the same run', async () => {
  await openLesson(EXAMPLE, { auto: 'nothing' });
  expect(sentenceOf(state())).toBe('You ask for three copies of a web server.');
  let beats = 0;
  for (; state().phase !== 'reached'; beats++) {
    const { beat } = story.getState();
    await next();
    await until(() => story.getState().beat !== beat || state().phase === 'reached');
  }
  expect(beats).toBeGreaterThan(4);
  expect(sentenceOf(state())).toBe('Each worker runs one.');
  await next();
  expect(stopOf(state())?.question?.ask).toMatch(/^You delete web-/);
  await answer(1);
  await skip();
  await until(() => isAtEnd(state()));
  expect(state().visits[1]?.leg?.happened).toEqual([true, false]);
  const { digest } = await run();
  await previous();
  expect((await run()).shown).toBe(state().visits[0]?.leg?.end);
  await goTo(1, 'reached');
  expect([(await run()).digest, state().answers]).toEqual([digest, { 1: 1 }]);
  await openLesson(EXAMPLE);
  await goTo(1, 'reached');
  expect((await run()).digest).toBe(digest);
});

it('a condition that never comes true is named, and nothing is done', async () => {
  await openLesson(EXAMPLE.replace('count: 3', 'count: 4'));
  await next();
  expect(state().problems).toEqual([expect.stringMatching(/“Three copies” \(line 10\) waits .*count: 4.* ends at 3/)]);
  expect((await run()).inputs).toEqual([]);
  expect(await openLesson('title: [')).toBe(false);
  expect(state().lesson?.title).toBe('Who brings a pod back?');
});
