import { allowParts } from '../loading/part-scripts.ts';
import { reportLoadsWhenAsked } from '../loading/watch-loads.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import { piecesOf } from './frames/frame-pieces.ts';
import { type EngineScope, openEngine } from './open.ts';

allowParts('engine');

// The same script serves a page in which no worker can start.
if ('document' in self) {
  (self as EngineScope).openEngine = openEngine;
} else {
  const scope = self as unknown as DedicatedWorkerGlobalScope;
  const tell = openEngine((message) => {
    for (const piece of piecesOf(message)) scope.postMessage(piece);
  });
  const sayAlive = (lock?: string): void => scope.postMessage({ type: 'alive', lock } satisfies FromWorker);
  scope.onmessage = ({ data }: MessageEvent<ToWorker | 'ping'>) => (data === 'ping' ? sayAlive() : tell(data));
  reportLoadsWhenAsked();
  sayAlive();
  // See src/client/watchdog.ts. An insecure page has no locks, and a sandboxed frame is refused them.
  const lock = `orrery.engine ${Math.random()}`;
  navigator.locks?.request(lock, () => new Promise(() => sayAlive(lock))).catch(() => sayAlive());
}
