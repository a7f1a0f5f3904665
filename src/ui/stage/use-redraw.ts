import { useEffect, useRef } from 'react';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import { REDRAW_AT_REST_MS } from '../../scene/kit/travel.ts';

/** Motion is drawn on a canvas at every frame. The boxes need not follow the cluster more often than this. */
const REDRAW_MS = {
  usual: 120,
  /** For a scene with many boxes. */
  large: 250,
  /** While nothing but heartbeats and requests happen, and among thousands of pods. */
  calm: 400,
  /** The same while all requests are answered, and only beads move. */
  atRest: REDRAW_AT_REST_MS,
  /** The same among hundreds of pods, where each drawing makes two frames late. */
  calmAndFull: 1_000,
} as const;

const MANY_PODS = 500;

type Pace = keyof typeof REDRAW_MS;

/**
 * Calls `redraw` at the start, when frames have arrived, not too often, and soon after `version` has changed. Each call is a task of
 * its own: together with the frame that caused it, it would block a slow computer noticeably.
 */
export function useRedraw(mirror: Mirror, version: unknown, pace: Pace, calmPace: Pace, redraw: () => void): void {
  const latest = useRef({ redraw, pace, calmPace });
  const atOnce = useRef<() => void>(undefined);
  useEffect(() => {
    latest.current = { redraw, pace, calmPace };
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new version is the reason to draw.
  useEffect(() => atOnce.current?.(), [version]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let drawnAt = 0;
    let dueAt = Number.POSITIVE_INFINITY;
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
      const isSameRun = before.ready && mirror.epoch === before.epoch;
      const calm = isSameRun ? calmPaceOf(mirror, before.settled, latest.current.calmPace) : undefined;
      plan(REDRAW_MS[calm ?? latest.current.pace]);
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

function calmPaceOf(mirror: Mirror, wasSettled: boolean, usual: Pace): Pace | undefined {
  if (mirror.settled && wasSettled) return mirror.countOfKind('Pod') > MANY_PODS ? 'calmAndFull' : usual;
  return mirror.isCrowded ? 'calm' : undefined;
}
