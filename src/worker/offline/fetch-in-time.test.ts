import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createFetchInTime, PATIENCE_MS } from './fetch-in-time.ts';

type Server = (request: Request, options: { readonly signal: AbortSignal }) => Promise<Response>;

const PAGE = { mode: 'navigate' } as Request;
const SCRIPT = { mode: 'no-cors' } as Request;

const answers: Server = async () => new Response('new');
const silent: Server = (_, { signal }) => new Promise((_, reject) => signal.addEventListener('abort', reject));
const stalls: Server = async (_, { signal }) =>
  new Response(new ReadableStream({ start: (body) => signal.addEventListener('abort', () => body.error()) }));

beforeEach(() => vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each([
  ['says nothing', silent],
  ['stalls after the headers', stalls],
])('waits once for a server that %s, and asks it again for the next page', async (_, server) => {
  const fetchInTime = createFetchInTime();
  vi.stubGlobal('fetch', server);
  const page = fetchInTime(PAGE);
  await vi.advanceTimersByTimeAsync(PATIENCE_MS);
  expect(await page).toBeUndefined();
  vi.stubGlobal('fetch', answers);
  expect(await fetchInTime(SCRIPT)).toBeUndefined();
  expect(await (await fetchInTime(PAGE))?.text()).toBe('new');
  await vi.advanceTimersByTimeAsync(PATIENCE_MS);
  expect(await (await fetchInTime(SCRIPT))?.text()).toBe('new');
});

it('gives up at once on a server that fails, but passes on that a file is gone', async () => {
  const fetchInTime = createFetchInTime();
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('refused')));
  expect(await fetchInTime(PAGE)).toBeUndefined();
  vi.stubGlobal('fetch', async () => new Response('', { status: 502 }));
  expect(await fetchInTime(PAGE)).toBeUndefined();
  vi.stubGlobal('fetch', async () => new Response('', { status: 404 }));
  expect((await fetchInTime(PAGE))?.status).toBe(404);
});
