import { useStore } from 'zustand';
import { ActionButton } from '../../features/actions/ActionButton.tsx';
import { movesClock } from '../../features/lesson/clock.ts';
import { lessonStore } from '../../features/lesson/store.ts';
import { clockText } from '../../kit/time.ts';
import { PHONE, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useNow, usePlayback } from '../../session/selectors.ts';
import { TEXT } from './parts/text.ts';
import { TellMenu } from './TellMenu.tsx';
import styles from './TopBar.module.css';

export function TimeControls() {
  const isLessonPlaying = useStore(lessonStore(useSession()), movesClock);
  const isPlaying = usePlayback((state) => state.playing) || isLessonPlaying;
  return (
    <fieldset className={styles.time}>
      <legend className="visually-hidden">{TEXT.time}</legend>
      <ActionButton
        id="play-pause"
        look="word"
        icon={isPlaying ? 'pause' : 'play'}
        iconOnly
        className={isPlaying ? undefined : styles.paused}
        aria-label={isPlaying ? TEXT.pause : TEXT.play}
        title={`${isPlaying ? TEXT.pause : TEXT.play} (Space)`}
      />
      <Clock />
      <TellMenu className={styles.word} />
    </fieldset>
  );
}

function Clock() {
  const isPhone = useMedia(PHONE);
  const now = useNow(1000);
  const text = clockText(now).slice(0, -4);
  return (
    <span className={styles.clock} title={TEXT.clock}>
      {isPhone ? text.replace(/^T\+(00:)?/, '') : text}
    </span>
  );
}
