/** A browser says nothing when a worker ends or hangs. This finds out. */

const PING_EVERY_MS = 2_000;
/** An engine can be busy for many seconds on end. Pings are counted, because a page that was frozen has heard nothing either. */
const MOST_UNANSWERED = 45;

export interface Watchdog {
  /** Call it with whatever the worker says. `lock` is a Web Lock that the worker holds for as long as it lives. */
  hear(lock?: string): void;
  stop(): void;
}

/** Calls `died` at once when the worker ends, and after a minute and a half if it hangs or the page has no Web Locks. */
export function watchdog(ping: () => void, died: () => void): Watchdog {
  const watching = new AbortController();
  let unanswered = 0;
  let timer: ReturnType<typeof setInterval> | undefined;
  const stop = (): void => {
    watching.abort();
    clearInterval(timer);
  };
  const report = (): void => {
    if (watching.signal.aborted) return;
    stop();
    died();
  };
  // The worker may end before its page does.
  let isLeaving = false;
  const noteLeaving = ({ type }: Event): void => {
    isLeaving = type === 'pagehide';
  };
  for (const type of ['pagehide', 'pageshow']) globalThis.addEventListener?.(type, noteLeaving, watching);
  const watchLock = async (name: string): Promise<void> => {
    // A worker whose origin is not the page's has locks of its own.
    const isShared = await navigator.locks.request(name, { ifAvailable: true }, (lock) => lock === null);
    if (isShared) await navigator.locks.request(name, { signal: watching.signal }, () => isLeaving || report());
  };
  return {
    hear(lock) {
      if (watching.signal.aborted) return;
      unanswered = 0;
      timer ??= setInterval(() => (++unanswered > MOST_UNANSWERED ? report() : ping()), PING_EVERY_MS);
      if (lock !== undefined) watchLock(lock).catch((error) => watching.signal.aborted || console.warn(error));
    },
    stop,
  };
}
