/** Source: Node's lib/timers.js and lib/internal/timers.js. */
import { system } from './host.ts';
import { type Callback, checkCallback, immediates, type Task } from './loop.ts';
import { Queue } from './queue.ts';

const LONGEST_MS = 2 ** 31 - 1;
const waiting = new Queue<Timeout>();
let lastId = 0;

class Timeout {
  dueAt = 0;
  isReferenced = true;
  id: number | undefined = undefined;
  readonly delayMs: number;
  readonly repeats: boolean;
  task: Task | undefined;

  constructor(callback: unknown, delay: unknown, args: unknown[], repeats: boolean) {
    checkCallback(callback);
    this.delayMs = Number(delay) >= 1 && Number(delay) <= LONGEST_MS ? Math.trunc(Number(delay)) : 1;
    this.repeats = repeats;
    this.task = () => callback.apply(this, args);
    this.refresh();
  }

  refresh(): this {
    waiting.remove((one) => one === this);
    this.dueAt = system.now() + this.delayMs;
    if (this.task) waiting.add(this);
    return this;
  }

  close(): this {
    waiting.remove((one) => one === this);
    this.task = undefined;
    return this;
  }

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.isReferenced;
  }

  [Symbol.toPrimitive](): number {
    this.id ??= ++lastId;
    return this.id;
  }
}

class Immediate {
  isCleared = false;

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

function clearTimeout(timer: unknown): void {
  if (timer instanceof Timeout) timer.close();
  else if (typeof timer === 'number' || typeof timer === 'string')
    waiting.remove(({ id }) => id === Number(timer))?.close();
}

export const timers = {
  setTimeout: (callback: Callback, delay?: number, ...args: unknown[]) => new Timeout(callback, delay, args, false),
  setInterval: (callback: Callback, delay?: number, ...args: unknown[]) => new Timeout(callback, delay, args, true),
  clearTimeout,
  clearInterval: clearTimeout,
  setImmediate(callback: Callback, ...args: unknown[]): Immediate {
    checkCallback(callback);
    const immediate = new Immediate();
    immediates.add(() => immediate.isCleared || callback(...args));
    return immediate;
  },
  clearImmediate(immediate: unknown): void {
    if (immediate instanceof Immediate) immediate.isCleared = true;
  },
};

function earliest(): Timeout | undefined {
  let first: Timeout | undefined;
  for (const timer of waiting.list()) if (first === undefined || timer.dueAt < first.dueAt) first = timer;
  return first;
}

export const nextTimerAt = (): number | undefined => earliest()?.dueAt;

export const waitsForTimer = (): boolean => waiting.list().some((timer) => timer.isReferenced);

export function takeDueTimer(now: number): Task | undefined {
  const timer = earliest();
  if (timer === undefined || timer.dueAt > now) return undefined;
  if (timer.repeats) timer.refresh();
  else waiting.remove((one) => one === timer);
  return timer.task;
}
