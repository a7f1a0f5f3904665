/** Node's built-in modules by their names. */
import buffer from 'node:buffer';
import EventEmitter from 'node:events';
import path from 'node:path';
import stringDecoder from 'node:string_decoder';
import { started, system } from '../core/host.ts';
import type { Callback } from '../core/loop.ts';
import { lacking, withLacking } from '../core/output.ts';
import { nodeProcess } from '../core/process.ts';
import { timers } from '../core/timers.ts';
import { http, https, net } from '../http/index.ts';
import { abortError } from '../web/events.ts';
import { assert, strict } from './assert.ts';
import { nodeConsole } from './console.ts';
import { crypto } from './crypto.ts';
import { fs, promises } from './fs.ts';
import { os } from './os.ts';
import { querystring } from './querystring.ts';
import { stream } from './stream.ts';
import { url } from './url.ts';
import { PROMISIFIED, types, util } from './util.ts';

function sleep(
  ms?: number,
  value?: unknown,
  { signal, ref = true }: { signal?: AbortSignal; ref?: boolean } = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const timer = timers.setTimeout(resolve, ms, value);
    const abort = (): void => {
      timer.close();
      reject(abortError(signal?.reason));
    };
    if (!ref) timer.unref();
    if (signal?.aborted) abort();
    signal?.addEventListener('abort', abort);
  });
}

const timerPromises = {
  setTimeout: sleep,
  setImmediate: (value?: unknown) => new Promise((resolve) => timers.setImmediate(resolve, value)),
  async *setInterval(ms: number, value?: unknown, options?: object): AsyncGenerator<unknown> {
    for (;;) yield await sleep(ms, value, options);
  },
};
Object.assign(timers.setTimeout, { [PROMISIFIED]: sleep });
Object.assign(timers.setImmediate, { [PROMISIFIED]: timerPromises.setImmediate });

export const performance = withLacking(
  {
    now: (): number => system.now() - started.at,
    get timeOrigin(): number {
      return started.at;
    },
  },
  'performance.',
  'eventLoopUtilization getEntries mark measure timerify',
);

/** Without AsyncLocalStorage there is no context for it to keep. */
class AsyncResource {
  runInAsyncScope(work: Callback, self: unknown, ...args: unknown[]): unknown {
    return work.apply(self, args);
  }
}

/** Express publishes to channels. Nothing can subscribe to them here, so it never has to. */
const silentChannel = (): object =>
  withLacking(
    { hasSubscribers: false, publish: () => undefined },
    'diagnostics_channel.',
    'subscribe traceCallback tracePromise traceSync',
  );

function tracingChannel(): object {
  const channels = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'].map((name) => [name, silentChannel()]);
  return Object.assign(silentChannel(), Object.fromEntries(channels));
}

/** The number only decides when a warning is printed, and an EventTarget prints none here. */
function setMaxListeners(most = EventEmitter.defaultMaxListeners, ...targets: Partial<EventEmitter>[]): void {
  if (targets.length === 0) EventEmitter.defaultMaxListeners = most;
  for (const target of targets) target.setMaxListeners?.(most);
}

const LACKING = `child_process constants dgram dns dns/promises domain http2 inspector punycode
  readline readline/promises repl stream/consumers stream/web sys tls trace_events v8 vm wasi worker_threads zlib`;

export const BUILT_INS: Record<string, unknown> = {
  ...Object.fromEntries(LACKING.split(/\s+/).map((name) => [name, lacking(name)])),
  assert,
  'assert/strict': strict,
  async_hooks: withLacking({ AsyncResource }, 'async_hooks.', 'AsyncLocalStorage createHook executionAsyncId'),
  buffer,
  cluster: withLacking({ isPrimary: true, isMaster: true, isWorker: false }, 'cluster.', 'fork on setupPrimary'),
  console: nodeConsole,
  crypto,
  diagnostics_channel: withLacking(
    { channel: silentChannel, tracingChannel, hasSubscribers: () => false },
    'diagnostics_channel.',
    'subscribe unsubscribe',
  ),
  events: withLacking(
    Object.assign(EventEmitter, { setMaxListeners }),
    'events.',
    'addAbortListener getEventListeners on',
  ),
  fs,
  'fs/promises': promises,
  http,
  https,
  net,
  os,
  path,
  'path/posix': path,
  perf_hooks: withLacking({ performance }, 'perf_hooks.', 'PerformanceObserver monitorEventLoopDelay'),
  process: nodeProcess,
  querystring,
  stream,
  'stream/promises': stream.promises,
  string_decoder: stringDecoder,
  timers: { ...timers, promises: timerPromises },
  'timers/promises': timerPromises,
  tty: withLacking({ isatty: () => false }, 'tty.', 'ReadStream WriteStream'),
  url,
  util,
  'util/types': types,
};

/** These exist only with the prefix `node:`. */
const PREFIXED = ['node:sea', 'node:sqlite', 'node:test'];

export function builtIn(id: string): unknown {
  const name = id.replace(/^node:/, '');
  if (Object.hasOwn(BUILT_INS, name)) return BUILT_INS[name];
  return PREFIXED.includes(id) ? lacking(id) : undefined;
}
