import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createWorkerSource } from '../../../client/client.ts';
import { createSession } from '../../session/create-session.ts';
import { playLesson } from './full-page.ts';

vi.mock('../../../client/engine-connection.ts', () => ({ openLine: () => ({ post() {}, close() {} }) }));
vi.mock('../player/runner.ts', () => ({ openLesson: async () => true }));
vi.mock('./column.ts', () => ({ showColumn() {} }));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ['{ lenient: true }', expect.stringMatching(/3.*"lenient" has been removed/)],
  ['{ workers: 1 }', undefined],
])('opening a lesson with the cluster %s gives a note only for a removed option', async (cluster, note) => {
  const session = createSession(createWorkerSource());
  await playLesson(session, `lesson: 2\ntitle: A\ncluster: ${cluster}\nstops: [{ name: A }]\n`);
  expect(session.said.getState().text).toEqual(note);
});
