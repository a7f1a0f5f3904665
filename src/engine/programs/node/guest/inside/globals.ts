/** The globals that no port needs while it loads. The others are defined where they are written. */
import { uncaught } from './core/crash.ts';
import { reword } from './core/errors.ts';
import { checkCallback } from './core/loop.ts';
import { lacking, stopIfEnded } from './core/output.ts';
import { timers } from './core/timers.ts';
import { intl } from './intl/index.ts';
import { nodeConsole } from './modules/console.ts';
import { webcrypto } from './modules/crypto.ts';
import { performance } from './modules/index.ts';
import { structuredClone } from './web/clone.ts';
import './web/fetch.ts';
import './web/json.ts';
import { charsets } from './web/text.ts';

function queueMicrotask(task: unknown): void {
  checkCallback(task);
  Promise.resolve()
    .then(() => task())
    .catch(uncaught);
}

/** Every `catch` of the app and of the packages starts with this. */
function caught(error: unknown): void {
  stopIfEnded();
  reword(error);
}

const LACKING = `Blob BroadcastChannel CompressionStream CustomEvent File FormData MessageChannel ReadableStream
  TransformStream WebAssembly WebSocket WritableStream`.split(/\s+/);

const lackingGlobals = Object.fromEntries(LACKING.map((name) => [name, lacking(name)]));

/** A package that finds a class while it loads may try it out, and that must not end the process. */
export function withoutLackingGlobals<Result>(work: () => Result): Result {
  for (const name of LACKING) Reflect.deleteProperty(globalThis, name);
  try {
    return work();
  } finally {
    Object.assign(globalThis, lackingGlobals);
  }
}

Object.assign(globalThis, timers, lackingGlobals, {
  global: globalThis,
  console: nodeConsole,
  crypto: webcrypto,
  Intl: intl,
  performance,
  queueMicrotask,
  structuredClone,
});

// compile.ts and scripts/run/node-guest.mjs write calls of these.
Object.defineProperty(globalThis, '__orrery', { value: { caught, lacking, charsets } });
