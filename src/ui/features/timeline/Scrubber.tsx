import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import type { Mark } from '../../../model/cluster.ts';
import { durationText } from '../../../words/duration.ts';
import { say } from '../../../words/index.ts';
import { Icon } from '../../kit/icons.tsx';
import { MenuButton } from '../../kit/Menu.tsx';
import { clockText } from '../../kit/time.ts';
import { useSession } from '../../session/context.ts';
import { seek, stepBack, stepOn } from '../../session/seek.ts';
import { useMirror, useNow, usePast, usePlayback } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import lanes from './Lanes.module.css';
import styles from './Scrubber.module.css';
import { ScrubberPainter } from './scrubber-painter.ts';
import { TEXT } from './text.ts';

const SMALL_STEP_MS = 1_000;
const LARGE_STEP_MS = 30_000;
const MOST_IN_TIP = 4;

/** The whole run as a slider, and its branches. */
export function Scrubber() {
  return (
    <div className={styles.row}>
      <BranchMenu />
      <Track />
      <Key />
    </div>
  );
}

/** What the signs on the track mean, each once it has appeared. */
function Key() {
  const { mirror } = useSession();
  const signs = useMirror('record', () => {
    const { marks, requests = [] } = mirror.record;
    return [
      marks.length > 0 && 'act',
      requests.some(({ isBad }) => !isBad) && 'served',
      requests.some(({ isBad }) => isBad) && 'failed',
    ].join();
  });
  return (
    <div className={styles.key} aria-hidden="true">
      {Object.entries(TEXT.key).map(([sign, text]) => (
        <span key={sign} data-sign={sign} data-shown={signs.includes(sign)}>
          {text}
        </span>
      ))}
    </div>
  );
}

function Track() {
  const session = useSession();
  const canvas = useRef<HTMLCanvasElement>(null);
  const painter = useRef<ScrubberPainter>(undefined);
  const [tip, setTip] = useState<{ readonly x: number; readonly marks: readonly Mark[] }>();
  const now = useNow(100);
  // Rounded like `now`, so that the two are equal at the newest moment.
  const newest = usePlayback((state) => Math.floor(state.newest / 100) * 100);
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
    session.source.pause();
    painter.current?.hold(true);
    goTo(event);
  };
  const onPointerMove = (event: PointerEvent<HTMLDivElement>): void => {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) goTo(event);
    const marks = painter.current?.marksAt(xOf(event)).slice(-MOST_IN_TIP) ?? [];
    setTip(marks.length > 0 ? { x: xOf(event), marks } : undefined);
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
      onPointerLeave={() => setTip(undefined)}
      onPointerUp={() => painter.current?.hold(false)}
      onPointerCancel={() => painter.current?.hold(false)}
      onKeyDown={onKeyDown}
    >
      <canvas ref={canvas} className={styles.canvas} />
      {tip && (
        <div className={lanes.tip} style={{ left: `min(${tip.x}px, 100% - 16rem)` }}>
          {tip.marks.map(({ at, fact }) => `${clockText(at).slice(0, -4)} ${say(fact)}`).join('\n')}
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
  if (key !== 'End') session.source.pause();
  move();
  return true;
}

function BranchMenu() {
  const session = useSession();
  const name = usePast(({ view: known }) => known?.branches.find(({ id }) => id === known.current)?.name);
  const count = usePast(({ view: known }) => known?.branches.length ?? 0);
  // The only one needs no name.
  if (name === undefined || count < 2) return null;
  return (
    <MenuButton label={TEXT.branches(name, count)} className={styles.branch} up items={() => branchItems(session)}>
      <Icon name="branch" size={14} />
      <span className={styles.name}>{name}</span>
    </MenuButton>
  );
}

function branchItems(session: Session) {
  const known = session.past.getState().view;
  const branches = (known?.branches ?? []).map(({ id, name, end }) => ({
    id: String(id),
    label: name,
    hint: clockText(end).slice(2, -4),
    checked: id === known?.current,
    run: () => session.source.seek(Number.MAX_VALUE, id),
  }));
  return [...branches, { id: 'all', label: TEXT.manage, run: () => session.view.setState({ dialog: 'history' }) }];
}
