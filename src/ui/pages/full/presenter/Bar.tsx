import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../kit/Button.tsx';
import { clockText } from '../../../kit/time.ts';
import { beginDetour } from '../../../lessons/player/detour.ts';
import { isAsking } from '../../../lessons/player/standing.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { ClassButton } from '../../../lessons/teach/ClassButton.tsx';
import { wallStore } from '../../../lessons/teach/wall.ts';
import { useSession } from '../../../session/context.ts';
import { useNow, usePlayback } from '../../../session/selectors.ts';
import styles from './Presenter.module.css';
import { TEXT } from './text.ts';
import { TOOLS } from './tools.ts';

/** How long the tools are seen at the start, and after the pointer has moved. */
const AWAKE_MS = 2_500;

/** Where in the lesson this is and, while somebody reaches for them, the tools. */
export function Bar() {
  const session = useSession();
  const tool = useStore(wallStore(session), (state) => state.tool);
  return (
    <div className={styles.bar}>
      <Place />
      <button
        type="button"
        className={styles.whatIf}
        title={TEXT.withKey(TEXT.labels.whatIf, 'W')}
        onClick={() => beginDetour(session)}
      >
        {TEXT.labels.whatIf}
      </button>
      <Waiting />
      <nav className={styles.tools} aria-label={TEXT.tools} data-awake={useIsAwake()}>
        <Status />
        {TOOLS.filter(({ id }) => id !== 'whatIf').map(({ id, key, icon, run }) => (
          <Button
            key={id}
            small
            look={id === tool ? 'primary' : 'plain'}
            icon={icon}
            label={TEXT.withKey(TEXT.labels[id], key)}
            aria-pressed={id === 'pen' || id === 'spotlight' ? id === tool : undefined}
            onClick={() => run(session)}
            // With the focus in it, the bar would stay on the wall.
            onMouseDown={(event) => event.preventDefault()}
          >
            {icon === undefined ? (
              <>
                {TEXT.labels[id]} <kbd>{key}</kbd>
              </>
            ) : undefined}
          </Button>
        ))}
        <ClassButton />
      </nav>
    </div>
  );
}

/** The number of the stop, and whether a stop that is under way goes on by itself. */
function Place() {
  const session = useSession();
  const { lesson, index, preparing, phase, auto } = useStore(lessonStore(session));
  const { told } = useStore(session.story);
  const waits = (auto === 'nothing' || lesson?.stops[index]?.stepwise) && told?.isShown !== false;
  return (
    <p className={styles.place}>
      <span>{`${(preparing ?? index) + 1} / ${lesson?.stops.length}`}</span>
      {phase === 'playing' && (
        <b role="img" aria-label={waits ? TEXT.waits : TEXT.plays}>
          {waits ? '→' : '…'}
        </b>
      )}
    </p>
  );
}

/** Shows that a press has arrived, while the cluster is not ready for its result. */
function Waiting() {
  const session = useSession();
  const isBusy = useStore(lessonStore(session), (state) => state.isBusy);
  const { isSkipping } = useStore(wallStore(session));
  if (!(isBusy || isSkipping)) return null;
  return <progress className={styles.waiting} aria-label={isSkipping ? TEXT.skipping : TEXT.preparing} />;
}

function Status() {
  const session = useSession();
  const now = useNow();
  const isPlaying = usePlayback(({ playing, rate }) => playing || rate > 0);
  const { lesson, index, auto } = useStore(lessonStore(session));
  const isAiming = useStore(wallStore(session), ({ tool, spot }) => tool === 'spotlight' && spot === undefined);
  const isAtStart = index === 0;
  const isPaused = !isPlaying && auto === 'nothing';
  const stop = useStore(lessonStore(session), isAsking) ? TEXT.countHands : lesson?.stops[index]?.name;
  return (
    <p className={styles.status}>
      {isAiming
        ? TEXT.aim
        : isAtStart
          ? TEXT.start
          : [clockText(now), isPaused && TEXT.paused, stop].filter(Boolean).join(' · ')}
    </p>
  );
}

function useIsAwake(): boolean {
  const [isAwake, setAwake] = useState(false);
  const session = useSession();
  // The click that jumps to a stop does not ask for the tools.
  useEffect(
    () =>
      lessonStore(session).subscribe((now, before) => {
        if (now.index > 0 && now.index !== before.index) setAwake(false);
      }),
    [session],
  );
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>;
    const wake = (): void => {
      clearTimeout(timer);
      setAwake(true);
      timer = setTimeout(() => setAwake(false), AWAKE_MS);
    };
    if (lessonStore(session).getState().index === 0) wake();
    addEventListener('pointermove', wake);
    addEventListener('pointerdown', wake);
    return () => {
      clearTimeout(timer);
      removeEventListener('pointermove', wake);
      removeEventListener('pointerdown', wake);
    };
  }, [session]);
  return isAwake;
}
