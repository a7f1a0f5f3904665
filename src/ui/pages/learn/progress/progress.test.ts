import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { unsavedWork } from '../../../kit/unsaved.ts';
import { TestStorage } from '../../../testing/storage.ts';
import { keepProgress, note, progress, progressText, schedule, takeIn } from './progress.ts';

const saved = (lessons: object, version = 1): string => JSON.stringify({ format: 'orrery-progress', version, lessons });
const kept = (): object => JSON.parse(progressText()).lessons;

beforeEach(() => progress.setState({ lessons: {} }));
afterEach(() => vi.unstubAllGlobals());

it('keeps what another version has written, of lessons and fields that it does not know', () => {
  takeIn(saved({ etcd: { at: 1, isDone: true, stars: 3 }, gateway: { at: 1 } }, 2));
  note('etcd', { stop: 2 }, 5);
  expect(kept()).toEqual({ etcd: { at: 5, isDone: true, stars: 3, stop: 2 }, gateway: { at: 1 } });
});

it('loses nothing by loading, be the file newer, damaged or of something else', () => {
  note('etcd', { isDone: true }, 1);
  expect(takeIn(saved({ etcd: { at: 2, stop: 1 }, dns: null, cni: { at: 1, missed: 3 } }))).toBe(true);
  for (const text of ['', 'null', '{"lessons":{}}']) expect(takeIn(text)).toBe(false);
  expect(kept()).toEqual({ etcd: { at: 2, isDone: true, stop: 1 } });
});

it('asks again after 1, 3, 7 and 21 days, and then no more', () => {
  const days = [0, 1, 2, 3, 4].map((reviews) => schedule(reviews, 0).dueAt).map((at) => at && at / 86_400_000);
  expect(days).toEqual([1, 3, 7, 21, undefined]);
});

it('keeps what another tab has achieved in the same lesson since this one was opened', () => {
  const localStorage = new TestStorage();
  vi.stubGlobal('window', { localStorage });
  note('etcd', { solved: [0], earned: ['0/solved'] }, 1);
  const other = { at: 2, solved: [0, 1], earned: ['0/solved', '1/solved'], score: 80, moves: 2, reviews: 1 };
  localStorage.setItem('orrery.progress', saved({ etcd: other }));
  note('etcd', { solved: [0, 2], earned: ['0/solved', '2/solved'], score: 50, moves: 5, stop: 3 }, 3);
  expect(JSON.parse(localStorage.getItem('orrery.progress') ?? '').lessons).toEqual({
    etcd: { ...other, at: 3, solved: [0, 1, 2], earned: ['0/solved', '1/solved', '2/solved'], stop: 3 },
  });
});

it('warns when the storage holds the progress, but has no room for more', () => {
  const localStorage = new TestStorage({ 'orrery.progress': saved({ etcd: { at: 1 } }) });
  vi.stubGlobal('window', { localStorage });
  localStorage.fill();
  keepProgress();
  expect(unsavedWork.getState()).toEqual(['progress']);
  localStorage.room *= 100;
  keepProgress();
  expect(unsavedWork.getState()).toEqual([]);
  expect(localStorage.getItem('orrery.progress')).toBe(saved({ etcd: { at: 1 } }));
});
