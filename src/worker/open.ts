import { Host } from './host.ts';
import type { FromWorker, ToWorker } from './protocol.ts';
import { withTerminal } from './with-terminal.ts';

/** Starts an engine in this thread, worker or page; what comes back takes the messages for it. */
export function openEngine(say: (message: FromWorker) => void): (message: ToWorker) => void {
  const clock = { now: () => performance.now(), after: (ms: number, call: () => void) => void setTimeout(call, ms) };
  const host = new Host(say, clock, { outlives: true });
  return withTerminal(
    (message) => host.receive(message),
    async () => (await import('../engine/terminal.ts')).loadTerminal(),
    () => say({ type: 'scriptMissing' }),
  );
}

/** Where the engine's script is loaded into a page, it leaves this there. */
export interface EngineScope {
  openEngine?: typeof openEngine;
}
