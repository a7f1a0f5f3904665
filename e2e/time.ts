/**
 * Virtual time for browser tests. A test that opens the page with `paused` and moves time with `advance` sees the same
 * moments on every machine, and a minute in the cluster costs it no minute of waiting.
 */
import { expect, type Page, type Worker } from '@playwright/test';
import type { FromWorker, ToWorker } from '../src/model/channel/messages.ts';

/**
 * Pauses the cluster, and lets exactly so many of its seconds pass. The act before it must have reached the engine, so
 * wait for its first sign in the page if it has to load something first. It needs an engine that runs in a worker.
 */
export async function advance(page: Page, seconds: number): Promise<void> {
  const engine = await engineOf(page);
  await engine.evaluate(advanceInWorker, seconds * 1000);
}

/** The same, but the cluster runs on afterwards. It is for pages that go on only while it runs, such as the first visit. */
export async function skipAhead(page: Page, seconds: number): Promise<void> {
  await advance(page, seconds);
  const engine = await engineOf(page);
  await engine.evaluate(() => self.onmessage?.(new MessageEvent<ToWorker>('message', { data: { type: 'play' } })));
}

/** No real time passes for the engine any more, so a story that plays stays at its step however slow the test is. */
export async function stopRealTime(page: Page): Promise<void> {
  const engine = await engineOf(page);
  await engine.evaluate(() => {
    const now = performance.now();
    performance.now = () => now;
  });
}

async function engineOf(page: Page): Promise<Worker> {
  let engine: Worker | undefined;
  const find = async (): Promise<boolean> => {
    // The newest is that of the page which is shown now.
    for (const worker of page.workers()) if (await worker.evaluate(isListening).catch(() => false)) engine = worker;
    return engine !== undefined;
  };
  await expect.poll(find, { message: 'The page has no engine in a worker.' }).toBe(true);
  return engine as Worker;
}

/** Runs in a worker. A sandboxed frame starts its engine from a blob, which names the script in `engineUrl`. */
function isListening(): boolean {
  const { engineUrl = location.href } = self as { engineUrl?: string };
  return engineUrl.includes('engine.worker') && self.onmessage !== null;
}

/** Runs in the worker. A query waits until the time has passed, so its answer says when that is. */
function advanceInWorker(ms: number): Promise<void> {
  const scope = self as unknown as {
    onmessage(event: { data: ToWorker }): void;
    postMessage(message: FromWorker): void;
  };
  const OWN_QUERY = -1;
  const post = scope.postMessage;
  return new Promise((resolve) => {
    scope.postMessage = (message) => {
      if (message.type !== 'answer' || message.id !== OWN_QUERY) return post.call(scope, message);
      scope.postMessage = post;
      resolve();
    };
    scope.onmessage({ data: { type: 'advance', ms } });
    scope.onmessage({ data: { type: 'query', id: OWN_QUERY, query: { ask: 'message', id: 0 } } });
  });
}
