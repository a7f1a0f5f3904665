// @module-tag slow

import { expect, it, vi } from 'vitest';
import { createWorkerSource } from '../../../client/client.ts';
import type { LineListeners } from '../../../client/engine-connection.ts';
import { EXAMPLE } from '../../../lessons/homework/test-example.ts';
import { stopDataOf } from '../../../lessons/walk/visits.ts';
import type { ToWorker } from '../../../model/channel/messages.ts';
import { openEngine } from '../../../worker/open.ts';
import { call } from '../../session/calls.ts';
import { createSession } from '../../session/create-session.ts';
import { closeLesson } from '../../session/guide.ts';
import type { Session } from '../../session/session.ts';
import { holdLesson, resumeLesson } from './detour.ts';
import { answer, goTo, goToStep, next, openLesson, previous, previousStep, setAuto, skip } from './runner.ts';
import { isAtEnd, lessonStore, sentenceOf, stopOf } from './store.ts';

vi.stubGlobal('document', { addEventListener: () => {} });
// The page asks once, and keeps the object that it gets.
const reducedMotion = { matches: true };
vi.stubGlobal('matchMedia', () => reducedMotion);
vi.mock('../../../client/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    const post = openEngine((message) => queueMicrotask(() => hear(message)));
    return { post: (message: ToWorker) => queueMicrotask(() => post(message)) };
  },
}));

const session = createSession(createWorkerSource());
const state = lessonStore(session).getState;
const until = (holds: () => boolean) => vi.waitUntil(holds, { timeout: 200_000, interval: 5 });
const run = (session: Session) => session.source.query({ ask: 'run' });

it('beat by beat, back and forth, or in one jump: a lesson is the same run', async () => {
  await openLesson(session, EXAMPLE, { auto: 'nothing' });
  expect(sentenceOf(state())).toBe('You ask for three replicas of a web server.');
  let beats = 0;
  for (; state().phase !== 'reached'; beats++) {
    const { beat } = session.story.getState();
    await next(session);
    await until(() => session.story.getState().beat !== beat || state().phase === 'reached');
  }
  expect(beats).toBeGreaterThan(4);
  expect(sentenceOf(state())).toBe('Each worker runs one.');
  await next(session);
  expect(stopOf(state())?.question?.ask).toMatch(/^You delete web-/);
  await answer(session, 1);
  await skip(session);
  await until(() => isAtEnd(state()));
  expect(state().visits[1]?.stopRun?.happened).toEqual([true, false]);
  const { digest } = await run(session);
  await previous(session);
  expect((await run(session)).shown).toBe(state().visits[0]?.stopRun?.end);
  await goTo(session, 1, 'reached');
  expect([(await run(session)).digest, state().answers]).toEqual([digest, { 1: 1 }]);
  await openLesson(session, EXAMPLE);
  await goTo(session, 1, 'reached');
  expect((await run(session)).digest).toBe(digest);
});

it('pausing stops a stop in the middle of its motion, and playing lets it go on', { tags: 'long' }, async () => {
  const now = (): number => session.playback.getState().frameNow;
  const rest = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  reducedMotion.matches = false;
  await openLesson(session, EXAMPLE);
  await next(session);
  await until(() => session.story.getState().told?.isShown === false);
  setAuto(session, 'nothing');
  await rest(100);
  const pausedAt = now();
  await rest(1_000);
  expect([now(), session.story.getState().told?.isShown]).toEqual([pausedAt, false]);
  setAuto(session, 'beats');
  await until(() => session.story.getState().told?.isShown === true);
  reducedMotion.matches = true;
  closeLesson(session);
});

it('goes to any step, and a detour from there leaves the lesson as it was', async () => {
  const isAt = (step: number): boolean => {
    const { told, beat } = session.story.getState();
    return told?.beat === step && told.isShown && state().beat?.to === beat?.to;
  };
  const seen = () => [
    session.mirror.now,
    session.view.getState().address,
    session.direction.getState(),
    state().visits,
  ];
  await openLesson(session, EXAMPLE, { auto: 'nothing' });
  await goToStep(session, 3);
  await until(() => isAt(3));
  await previousStep(session);
  await until(() => isAt(2));
  const before = seen();
  const { branch } = session.mirror;

  const { commandsFrom } = session.direction.getState();
  const held = holdLesson(session);
  session.view.setState({ address: 'apps' });
  await session.source.input({ act: 'type', terminal: '1', text: 'kubectl delete deployment web\n' });
  await pass(session, 5_000);
  await goTo(session, 1);
  expect(state().index).toBe(0);
  expect(session.direction.getState()).toStrictEqual({ commandsFrom, only: undefined });

  session.source.seek(held.at, branch);
  await resumeLesson(session, held);
  await until(() => isAt(2));
  expect(seen()).toEqual(before);
  await skip(session);
  await until(() => state().phase === 'reached');
  expect(session.mirror.now).toBe(state().visits[0]?.stopRun?.end);
  expect(session.mirror.keysOfKind('Pod').filter((key) => key.includes('/web-'))).toHaveLength(3);
});

it('a stop opens the view that it names, and going back restores the earlier one', async () => {
  const shown = () => session.view.getState().address;
  await openLesson(session, EXAMPLE.replace('  - name: Take one away\n', '$&    view: pod/default/$$pod\n'));
  expect(shown()).toBe('machines');
  await goTo(session, 1);
  expect(shown()).toBe(`pod/default/${state().visits[1]?.names.pod}`);
  await previous(session);
  expect(shown()).toBe('machines');
});

it('a condition that never comes true is named, and nothing is done', async () => {
  await openLesson(session, EXAMPLE.replace('count: 3', 'count: 4'));
  await next(session);
  expect(state().problems).toEqual([
    expect.stringMatching(/“Three replicas” \(line 10\) waits .*count: 4.* ends at 3/),
  ]);
  expect((await run(session)).inputs).toEqual([]);
  expect(await openLesson(session, 'title: [')).toBe(false);
  expect(state().lesson?.title).toBe('Who brings a pod back?');
});

async function pass(session: Session, ms: number): Promise<void> {
  session.source.pause();
  await call(session, 'run', 'pass', session.mirror.now + ms);
}

it('a jump among independent stops plays only its target, forward and back', async () => {
  const stops = ['a', 'b', 'c', 'd'].map((name) => ({
    name,
    prepare: [`kubectl create configmap stop-${name}`],
    do: ['kubectl get configmaps -o name'],
  }));
  const listed = () => JSON.stringify(state().visits[state().index]?.stopRun?.printed).match(/(?<=stop-)\w/g);
  await openLesson(session, { lesson: 2, title: 'Jumps', independentStops: true, stops });
  await goTo(session, 3, 'reached');
  expect(listed()).toEqual(['a', 'd']);
  await previous(session);
  expect([state().index, listed()]).toEqual([2, ['a', 'c', 'd']]);

  // A rehearsal no longer counts once the teacher has done something.
  await goTo(session, 1);
  await call(session, 'lessons', 'rehearse', stopDataOf(state(), 1));
  await session.source.input({ act: 'type', terminal: '1', text: 'kubectl delete configmap stop-a\n' });
  await pass(session, 2_000);
  await next(session);
  expect(listed()).toEqual(['b', 'c', 'd']);
  closeLesson(session);
});
