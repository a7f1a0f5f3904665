import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import type { Mark } from '../../../model/cluster.ts';
import { durationText } from '../../../words/duration.ts';
import { say } from '../../../words/index.ts';
import { clockText, minuteText } from '../../kit/time.ts';
import { useSession } from '../../session/context.ts';
import { isPast } from '../../session/playback.ts';
import { pauseToLookBack, seek, stepBack, stepOn } from '../../session/seek.ts';
import { useNow, usePlayback } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import styles from './Scrubber.module.css';
import { ScrubberPainter } from './scrubber-painter.ts';
import { TEXT } from './text.ts';

const SMALL_STEP_MS = 1_000;
const LARGE_STEP_MS = 30_000;
const MOST_IN_TIP = 3;

/** The whole run as a thin slider along the top edge of the element that it is in. */
export default function Scrubber() {
  const session = useSession();
  const canvas = useRef<HTMLCanvasElement>(null);
  const painter = useRef<ScrubberPainter>(undefined);
  const [tip, setTip] = useState<{ readonly x: number; readonly marks: readonly Mark[] }>();
  // A running clock would otherwise change the slider's value ten times a second.
  const unitMs = usePlayback((state) => (state.playing && !isPast(state) ? 1_000 : 100));
  const now = useNow(unitMs);
  // Rounded like `now`, so that the two are equal at the newest moment.
  const newest = usePlayback((state) => Math.floor(state.newest / unitMs) * unitMs);
  useEffect(() => {
    if (canvas.current === null) return;
    const made = new ScrubberPainter(session, canvas.current);
    painter.current = made;
    return made.start();
  }, [session]);

  const xOf = (event: PointerEvent): number => event.clientX - event.currentTarget.getBoundingClientRect().left;
  const goTo = (event: PointerEvent): void => seek(session, painter.current?.timeAt(xOf(event)) ?? 0);
  const onPointerDown = (event: PointerEvent<HTMLDivElement>): void => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    pauseToLookBack(session);
    painter.current?.hold(true);
    goTo(event);
  };
  const onPointerMove = (event: PointerEvent<HTMLDivElement>): void => {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) goTo(event);
    const marks = painter.current?.marksAt(xOf(event)).slice(-MOST_IN_TIP) ?? [];
    setTip(marks.length > 0 ? { x: xOf(event), marks } : undefined);
  };
  const release = (): void => {
    painter.current?.hold(false);
    setTip(undefined);
  };
  const leave = (): void => {
    painter.current?.pointAt(false);
    setTip(undefined);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!moveByKey(session, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      role="slider"
      tabIndex={0}
      className={styles.track}
      aria-label={TEXT.scrubber}
      aria-valuemin={0}
      aria-valuemax={Math.max(newest, now)}
      aria-valuenow={now}
      aria-valuetext={
        now < newest ? TEXT.inThePast(clockText(now), durationText(newest - now)) : TEXT.atNewest(clockText(now))
      }
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerEnter={() => painter.current?.pointAt(true)}
      onPointerLeave={leave}
      onPointerUp={release}
      onPointerCancel={release}
      onKeyDown={onKeyDown}
    >
      <canvas ref={canvas} className={styles.canvas} />
      {tip && (
        <div className={styles.tip} style={{ '--x': `${tip.x}px` }}>
          <span>{tip.marks.map(({ at, fact }) => `${minuteText(at)} ${say(fact)}`).join('  ·  ')}</span>
        </div>
      )}
    </div>
  );
}

/** True when the key was one of the slider's. */
function moveByKey(session: Session, key: string): boolean {
  const { frameNow } = session.playback.getState();
  const move = {
    ArrowLeft: () => stepBack(session),
    ArrowRight: () => stepOn(session),
    ArrowDown: () => seek(session, frameNow - SMALL_STEP_MS),
    ArrowUp: () => seek(session, frameNow + SMALL_STEP_MS),
    PageDown: () => seek(session, frameNow - LARGE_STEP_MS),
    PageUp: () => seek(session, frameNow + LARGE_STEP_MS),
    Home: () => seek(session, 0),
    End: () => seek(session, Number.MAX_VALUE),
  }[key];
  if (move === undefined) return false;
  if (key !== 'End') pauseToLookBack(session);
  move();
  return true;
}
