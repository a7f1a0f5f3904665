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
  scope.onmessage = (event: MessageEvent<ToWorker>) => tell(event.data);
  reportLoadsWhenAsked();
  scope.postMessage({ type: 'alive' } satisfies FromWorker);
}
