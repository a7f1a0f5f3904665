import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { ActionButton } from '../../../features/actions/ActionButton.tsx';
import { MenuButton } from '../../../kit/Menu.tsx';
import { minuteText, rateText } from '../../../kit/time.ts';
import { useSession } from '../../../session/context.ts';
import { guideStore } from '../../../session/guide.ts';
import { useNow, usePlayback } from '../../../session/selectors.ts';
import { TEXT } from '../parts/text.ts';
import styles from './BottomBar.module.css';
import { ForwardButton } from './ForwardButton.tsx';
import { timeItems } from './time-items.ts';
import { UndoButton } from './UndoButton.tsx';

/** A lesson moves the clock itself, and keeps what was done. */
export function TimeControls({ hasLesson }: { readonly hasLesson: boolean }): ReactNode {
  const isLessonPlaying = useStore(guideStore(useSession()), ({ guide }) => guide?.movesClock === true);
  const isPlaying = usePlayback((state) => state.playing) || isLessonPlaying;
  const label = isPlaying ? TEXT.pause : TEXT.play;
  return (
    <fieldset className={styles.time}>
      <legend className="visually-hidden">{TEXT.time}</legend>
      {!hasLesson && <UndoButton />}
      <ActionButton
        id="play-pause"
        look={isPlaying ? 'plain' : 'outlined'}
        icon={isPlaying ? 'pause' : 'play'}
        iconOnly
        aria-label={label}
        title={`${label} (Space)`}
      />
      {!hasLesson && <ForwardButton />}
      <Clock />
    </fieldset>
  );
}

/** It opens the steps so far, the branches and the speeds. */
function Clock(): ReactNode {
  const session = useSession();
  const time = minuteText(useNow(1000)).replace(/^0/, '');
  const rate = usePlayback(({ speed }) => (speed === 'story' ? '' : rateText(speed)));
  return (
    <MenuButton
      label={TEXT.clock(`${time} ${rate}`.trim())}
      className={styles.clock}
      up
      items={() => timeItems(session)}
    >
      <time>{time}</time> {rate && <span>{rate}</span>}
    </MenuButton>
  );
}
