/** An engine that starts before the page's own scripts have arrived, so that it boots its cluster beside them. */
import type { ToWorker } from '../model/channel/messages.ts';
import type { Expected } from '../model/protocol/playback.ts';
import type { Piece } from '../worker/frames/frame-pieces.ts';
import { workerAddresses } from './worker-addresses.ts';

interface EarlyEngine {
  readonly worker: Worker;
  readonly expected: Expected;
  /** What it has said while nobody listened, such as that one of its scripts is missing. */
  readonly said: Piece[];
}

/** The script that starts the engine and the one that takes it over are built apart. */
const scope = globalThis as { orreryEarlyEngine?: EarlyEngine };

/** On a slower connection the engine, which is larger than all the rest, would hold up the first picture. */
const NEAR_SERVER_MS = 100;

export function isServerNear(): boolean {
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return page !== undefined && page.responseEnd - page.requestStart < NEAR_SERVER_MS;
}

/** If it fails, the page later starts an engine of its own, and reports what is wrong. */
export function startEngineEarly(script: string, expected: Expected): void {
  if (scope.orreryEarlyEngine !== undefined) return;
  try {
    const [addressOf] = workerAddresses(new URL(script, location.href).href);
    const worker = new Worker(addressOf());
    const said: Piece[] = [];
    worker.onmessage = ({ data }) => said.push(data);
    worker.onerror = () => takeEarlyEngine()?.worker.terminate();
    worker.postMessage({ type: 'expect', ...expected } satisfies ToWorker);
    scope.orreryEarlyEngine = { worker, expected, said };
  } catch {}
}

export const expectedByEarlyEngine = (): Expected | undefined => scope.orreryEarlyEngine?.expected;

export function takeEarlyEngine(): EarlyEngine | undefined {
  const engine = scope.orreryEarlyEngine;
  scope.orreryEarlyEngine = undefined;
  return engine;
}
