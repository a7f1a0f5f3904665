/** Rejected promises that nothing handles. The engine reports them, and also when one gets a handler after all. */
import { reword } from './errors.ts';
import { Queue } from './queue.ts';

export const rejected = new Queue<{ readonly promise: Promise<unknown>; readonly reason: unknown }>();

export function trackRejection(promise: Promise<unknown>, reason: unknown, isHandled: boolean): void {
  if (isHandled) rejected.remove((one) => one.promise === promise);
  else rejected.add({ promise, reason });
}

const { then } = Promise.prototype;

// biome-ignore lint/suspicious/noThenProperty: it is the real one, whose handlers get errors in V8's words.
Promise.prototype.then = function (this: Promise<unknown>, onValue, onError) {
  return then.call(this, onValue, typeof onError === 'function' ? (error) => onError(reword(error)) : onError);
} as typeof then;
