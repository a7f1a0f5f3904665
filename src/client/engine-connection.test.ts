import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import { openLine } from './engine-connection.ts';

/** A worker that does what a test tells it to. */
class SomeWorker {
  static readonly made: SomeWorker[] = [];
  readonly heard: ToWorker[] = [];
  isThere = true;
  onmessage: ((event: { data: FromWorker }) => void) | null = null;
  onerror: ((event: { message: string }) => void) | null = null;

  constructor() {
    SomeWorker.made.push(this);
  }

  postMessage(message: ToWorker): void {
    this.heard.push(message);
  }

  terminate(): void {
    this.isThere = false;
  }
}

const listeners = { hear: vi.fn(), fallback: vi.fn(), missing: vi.fn() };
const PLAY: ToWorker = { type: 'play' };
const script: Partial<HTMLScriptElement> = {};

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('Worker', SomeWorker);
  vi.stubGlobal('document', { createElement: () => script, head: { append: () => {} } });
});
afterEach(() => {
  SomeWorker.made.length = 0;
  vi.clearAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it('waits for a worker that is slow to start', () => {
  const line = openLine(listeners);
  line.post(PLAY);
  vi.advanceTimersByTime(600_000);
  const [worker, ...others] = SomeWorker.made as [SomeWorker];
  expect(others).toEqual([]);
  expect(worker).toMatchObject({ isThere: true, heard: [PLAY] });
  worker.onmessage?.({ data: { type: 'alive' } });
  expect(listeners.hear).not.toHaveBeenCalled();
  // What goes wrong from now on is no reason for another one.
  worker.onerror?.({ message: 'something' });
  expect(worker.isThere).toBe(true);
  expect(SomeWorker.made).toHaveLength(1);
  expect(listeners.fallback).not.toHaveBeenCalled();
});

it('replaces one that cannot start, and the next one hears what was said', () => {
  openLine(listeners).post(PLAY);
  SomeWorker.made[0]?.onerror?.({ message: 'blocked' });
  expect(SomeWorker.made).toMatchObject([{ isThere: false }, { isThere: true, heard: [PLAY] }]);
  expect(listeners.fallback).not.toHaveBeenCalled();
  SomeWorker.made[1]?.onerror?.({ message: 'blocked too' });
  expect(listeners.fallback).toHaveBeenCalledExactlyOnceWith('blocked too');
  expect(listeners.missing).not.toHaveBeenCalled();
  script.onerror?.('');
  expect(listeners.missing).toHaveBeenCalledExactlyOnceWith('the engine could not be loaded');
});

it('does not replace one that fails because it is ended while it starts', () => {
  openLine(listeners).close();
  SomeWorker.made[0]?.onerror?.({ message: 'the script was not loaded' });
  expect(SomeWorker.made).toMatchObject([{ isThere: false }]);
  expect(listeners.fallback).not.toHaveBeenCalled();
});
