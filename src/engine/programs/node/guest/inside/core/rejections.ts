/**
 * Finds rejected promises that nothing handles, which QuickJS does not report. `then` and `await` both read a promise's
 * `constructor`, so a getter there learns that it is handled.
 */
import { reword } from './errors.ts';
import { Queue } from './queue.ts';

const HANDLED = Symbol('handled');
const TRACKED = Symbol('tracked');
const { then } = Promise.prototype;
const rejected = new Queue<{ readonly promise: Promise<unknown>; readonly reason: unknown }>();
let isTracking = false;

const mark = (promise: object, key: symbol): boolean => Reflect.defineProperty(promise, key, { value: true });

/** Reports the promise if it is rejected while nothing handles it. */
export function track<Value>(promise: Value): Value {
  if (!(promise instanceof Promise) || isTracking || TRACKED in promise) return promise;
  mark(promise, TRACKED);
  isTracking = true;
  try {
    then.call(promise, undefined, (reason: unknown) => rejected.add({ promise, reason: reword(reason) }));
  } finally {
    isTracking = false;
  }
  return promise;
}

/** Call it when no promise job is left. */
export function nextUnhandled(): { readonly promise: Promise<unknown>; readonly reason: unknown } | undefined {
  for (let next = rejected.take(); next !== undefined; next = rejected.take())
    if (!(HANDLED in next.promise)) return next;
  return undefined;
}

Object.defineProperty(Promise.prototype, 'constructor', {
  get(this: object) {
    if (!isTracking && this !== Promise.prototype) mark(this, HANDLED);
    return Promise;
  },
  set(this: object, value: unknown) {
    Object.defineProperty(this, 'constructor', { value, writable: true, configurable: true });
  },
});

// biome-ignore lint/suspicious/noThenProperty: it is the real one.
Promise.prototype.then = function (this: Promise<unknown>, onValue, onError) {
  mark(this, HANDLED);
  return track(then.call(this, onValue, onError));
} as typeof then;

for (const name of ['reject', 'all', 'any', 'race'] as const) {
  const native = Promise[name] as (value: unknown) => Promise<unknown>;
  Reflect.set(Promise, name, function (this: unknown, value: unknown) {
    return track(native.call(this, value));
  });
}
