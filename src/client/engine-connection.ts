import { untilStarted } from '../loading/part-scripts.ts';
import { ENGINE_MISSING } from '../loading/updates.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import engineUrl from '../worker/engine.worker.ts?worker&url';
import { joinPieces, type Piece } from '../worker/frames/frame-pieces.ts';
import type { EngineScope } from '../worker/open.ts';
import { takeEarlyEngine } from './early-engine.ts';
import { watchdog } from './watchdog.ts';
import { workerAddresses } from './worker-addresses.ts';

/** What carries messages to an engine. */
export interface EngineConnection {
  post(message: ToWorker): void;
  close(): void;
}

type Hear = (message: FromWorker) => void;
type Way = (hear: Hear, fail: (reason: string) => void, died: () => void) => EngineConnection;

/**
 * The build makes one classic script of the engine, which a sandboxed frame may load from any server; the development
 * server has modules.
 */
const isModule = import.meta.env.DEV;

/** Names the engine's build. The development server's engine may change from one load to the next. */
export const ENGINE_BUILD = isModule ? String(Math.random()) : engineUrl;

/** Who wants to know how it went. */
export interface LineListeners {
  hear(message: FromWorker): void;
  /** No worker could start: the engine runs in the page's own thread. */
  fallback(reason: string): void;
  /** It runs nowhere. */
  missing(reason: string): void;
  /** Its worker has ended, or no longer answers. */
  died?(): void;
}

/** Opens the line to an engine: in a worker if one can start, however long that takes; else in this thread. */
export function openLine({ hear, fallback, missing, died }: LineListeners, wantsPage = false): EngineConnection {
  /** What was said to an engine that is not known to live: the next one has to hear it too. */
  let said: ToWorker[] | undefined = [];
  let line: EngineConnection | undefined;

  const attempt = ([way, ...others]: readonly Way[], reason: string): void => {
    if (way === undefined) {
      tellPageOfMissing();
      missing(reason);
      return;
    }
    if (way === inPage) fallback(reason);
    try {
      const opened = way(
        (message) => {
          said = undefined;
          if (message.type === 'scriptMissing') tellPageOfMissing();
          if (message.type !== 'alive') hear(message);
        },
        (why) => {
          if (said === undefined) return;
          opened.close();
          attempt(others, why);
        },
        () => {
          opened.close();
          died?.();
        },
      );
      line = opened;
      for (const message of said ?? []) opened.post(message);
    } catch (error) {
      attempt(others, error instanceof Error ? error.message : String(error));
    }
  };

  if (wantsPage) attempt([inPage], 'asked for by the address');
  else attempt([...workerAddresses(engineUrl).map(inWorker), inPage], '');
  return {
    post: (message) => {
      said?.push(message);
      line?.post(message);
    },
    close: () => {
      // A worker that is ended while it starts may report an error, and no other engine should then take its place.
      said = undefined;
      line?.close();
    },
  };
}

/** Whichever of the page's engines it is, the page can then say if a deploy is the reason. */
const tellPageOfMissing = (): void => void globalThis.dispatchEvent?.(new Event(ENGINE_MISSING));

function inWorker(addressOf: () => string): Way {
  return (hear, fail, died) => {
    const early = takeEarlyEngine();
    const worker = early?.worker ?? new Worker(addressOf(), { type: isModule ? 'module' : 'classic' });
    const dog = watchdog(() => worker.postMessage('ping'), died);
    const join = joinPieces((message) => {
      dog.hear(message.type === 'alive' ? message.lock : undefined);
      hear(message);
    });
    worker.onmessage = (event: MessageEvent<Piece>) => join(event.data);
    queueMicrotask(() => early?.said.forEach(join));
    // What goes wrong once it speaks, it says itself.
    worker.onerror = (event) => fail(event.message || 'the worker could not be started');
    const close = (): void => {
      dog.stop();
      worker.terminate();
    };
    return { post: (message) => worker.postMessage(message), close };
  };
}

function inPage(hear: Hear, fail: (reason: string) => void): EngineConnection {
  const script = document.createElement('script');
  const unsent: ToWorker[] = [];
  let tell = (message: ToWorker): void => void unsent.push(message);
  const open = (): void => {
    const { openEngine } = globalThis as EngineScope;
    // As through a worker: the receiver never runs inside the sender.
    if (openEngine !== undefined) tell = openEngine((message) => queueMicrotask(() => hear(message)));
    for (const message of unsent) tell(message);
  };
  const giveUp = (): void => fail('the engine could not be loaded');
  script.onload = () => untilStarted('engine').then(open, giveUp);
  script.onerror = giveUp;
  if (isModule) script.type = 'module';
  script.src = engineUrl;
  document.head.append(script);
  return { post: (message) => tell(message), close: () => tell({ type: 'pause' }) };
}
