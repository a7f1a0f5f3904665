import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import { withFewerFrames } from './frames/fewer-frames.ts';
import { Host } from './host.ts';

/** Starts an engine in this thread, worker or page; what comes back takes the messages for it. */
export function openEngine(say: (message: FromWorker) => void): (message: ToWorker) => void {
  const clock = { now: () => performance.now(), after: (ms: number, call: () => void) => void setTimeout(call, ms) };
  const host = new Host(withFewerFrames(say, clock.now), clock, { outlives: true });
  return (message) => host.receive(message);
}

/** Where the engine's script is loaded into a page, it leaves this there. */
export interface EngineScope {
  openEngine?: typeof openEngine;
}
