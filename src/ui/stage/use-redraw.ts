import { useEffect, useRef } from 'react';
import type { Mirror } from '../session/mirror.ts';

/** Motion is drawn on a canvas at every frame. The boxes need not follow the cluster more often than this. */
const REDRAW_MS = 120;
/** The same for a scene with many boxes. */
const LARGE_REDRAW_MS = 250;
/** The same while nothing but heartbeats and requests happen, and among thousands of pods. */
const CALM_REDRAW_MS = 400;

/**
 * Calls `redraw` at the start, when frames have arrived, not too often, and soon after `version` has changed. Each call is a task of
 * its own: together with the frame that caused it, it would block a slow computer noticeably.
 */
export function useRedraw(mirror: Mirror, version: unknown, isLarge: boolean, redraw: () => void): void {
  const latest = useRef({ redraw, isLarge });
  const atOnce = useRef<() => void>(undefined);
  useEffect(() => {
    latest.current = { redraw, isLarge };
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new version is the reason to draw.
  useEffect(() => atOnce.current?.(), [version]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let [drawnAt, dueAt] = [0, Number.POSITIVE_INFINITY];
    let before = mirror.store.getState();
    const plan = (afterMs: number): void => {
      if (drawnAt + afterMs >= dueAt) return;
      dueAt = drawnAt + afterMs;
      clearTimeout(timer);
      timer = setTimeout(() => {
        [drawnAt, dueAt] = [performance.now(), Number.POSITIVE_INFINITY];
        latest.current.redraw();
      }, dueAt - performance.now());
    };
    atOnce.current = () => plan(0);
    const stop = mirror.subscribe('frame', () => {
      const { settled, epoch } = mirror;
      const isCalm = before.ready && (mirror.isCrowded || (settled && before.settled)) && epoch === before.epoch;
      plan(isCalm ? CALM_REDRAW_MS : latest.current.isLarge ? LARGE_REDRAW_MS : REDRAW_MS);
      before = mirror.store.getState();
    });
    plan(0);
    return () => {
      stop();
      clearTimeout(timer);
      atOnce.current = undefined;
    };
  }, [mirror]);
}
