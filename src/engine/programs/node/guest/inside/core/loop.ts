/** The queues of the event loop. The engine runs the promise jobs between any two of their tasks. */
import { wrongType } from './errors.ts';
import { Queue } from './queue.ts';

export type Task = () => void;
export type Callback = (...args: unknown[]) => void;

export const ticks = new Queue<Task>();
export const immediates = new Queue<Task>();
/** Inputs, and the results of work with files. */
export const events = new Queue<Task>();

export function checkCallback(callback: unknown, name = 'callback'): asserts callback is Callback {
  if (typeof callback !== 'function') throw wrongType(name, 'of type function', callback);
}

export function nextTick(callback: unknown, ...args: unknown[]): void {
  checkCallback(callback);
  ticks.add(() => callback(...args));
}
