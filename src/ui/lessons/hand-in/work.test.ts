// @module-tag slow

import { Scorm12API } from 'scorm-again';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createWorkerSource } from '../../../client/client.ts';
import type { LineListeners } from '../../../client/engine-connection.ts';
import { homeworkOf } from '../../../lessons/homework/homework.ts';
import { COMPLETE_EXAMPLE, lessonOf } from '../../../lessons/homework/test-example.ts';
import type { ToWorker } from '../../../model/channel/messages.ts';
import { toPayload } from '../../../runs/file/payload.ts';
import { openEngine } from '../../../worker/open.ts';
import { createSession } from '../../session/create-session.ts';
import { lessonStore } from '../player/store.ts';
import { marksOf } from '../player/task-stops.ts';
import { openHomework, standingOf, startAnew, workStore } from './work.ts';

vi.mock('../../../client/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    const post = openEngine((message) => queueMicrotask(() => hear(message)));
    return { post: (message: ToWorker) => queueMicrotask(() => post(message)), close: () => {} };
  },
}));

it('a task that a platform remembers as done is ticked off and counts, although its commands were not kept', async () => {
  const homework = homeworkOf(lessonOf(COMPLETE_EXAMPLE), 'all');
  const work = { format: 'orrery-hand-in', version: 1, student: '', of: homework.of, seed: 1, stops: [{}], names: {} };
  const API = new Scorm12API({ logLevel: 5 });
  API.loadFromJSON({ suspend_data: await toPayload(JSON.stringify({ ...work, done: ['1.1'] }), 'work') });
  const globals = {
    window: { API },
    document: { addEventListener: () => {} },
    location: { hash: '' },
    addEventListener: () => {},
    matchMedia: () => ({ matches: true }),
    fetch: async () => Response.json(homework),
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  const leaving = new AbortController();
  onTestFinished(() => leaving.abort());
  const session = createSession(createWorkerSource());
  const standing = () => standingOf(lessonStore(session).getState(), workStore(session).getState());

  await openHomework(session, leaving.signal);
  expect(workStore(session).getState().problem).toBeUndefined();
  expect(workStore(session).getState()).toMatchObject({ state: 'open', keeping: 'lms' });
  const ticks = (): boolean[] => marksOf(lessonStore(session).getState()).map(({ isDone }) => isDone);
  await expect.poll(ticks, { timeout: 30_000 }).toEqual([true, false]);
  await expect.poll(() => API.cmi.core.score.raw, { timeout: 30_000 }).toBe('40');

  await startAnew(session);
  expect(standing()).toMatchObject({ earned: 0, done: [] });
}, 120_000);
