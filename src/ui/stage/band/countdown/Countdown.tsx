import type { ReactNode } from 'react';
import { TEXT as DIAGRAM } from '../../../../scene/kit/diagram-text.ts';
import type { Situation } from '../../../../scene/kit/scene.ts';
import { waitText as passingText } from '../../../../scene/kit/sentence.ts';
import { settingText, waitText } from '../../../../scene/kit/wait-text.ts';
import { STORY_TEXT } from '../../../kit/story-text.ts';
import { minuteText } from '../../../kit/time.ts';
import { useMirror, usePlayback } from '../../../session/selectors.ts';
import styles from './Countdown.module.css';
import { useSkipping } from './use-skipping.ts';

/** The time that is left of a long wait. */
export function Countdown(): ReactNode {
  const until = usePlayback(({ countdown }) => countdown?.until ?? 0);
  const seconds = useMirror('now', ({ now }) => Math.max(0, Math.ceil((until - now) / 1000)));
  const isEnding = usePlayback(({ countdown }) => countdown?.isEnding === true);
  const isUnwanted = usePlayback(({ playing, countdown }) => playing && countdown?.isUnwanted === true);
  const isSkipping = useSkipping(isUnwanted && !isEnding) || (isEnding && seconds > 1);
  const title = usePlayback(({ countdown }) => countdown?.reason && waitText(countdown.reason));
  return (
    <p className={styles.countdown} role="timer" aria-live="off" title={title} data-countdown="">
      <b>{minuteText(seconds * 1000).replace(/^0/, '')}</b>{' '}
      <span>{isSkipping ? STORY_TEXT.skipping : STORY_TEXT.toWait}</span>
    </p>
  );
}

/** Says why the cluster waits, but not what happens next, which a class may be asked to guess. */
export function Awaited({ render }: { render(words: Situation): ReactNode }): ReactNode {
  const lead = usePlayback(({ countdown }) => {
    const passing = countdown ? passingText({ fact: countdown }) : DIAGRAM.timePasses;
    return countdown?.reason && passing === DIAGRAM.timePasses ? waitText(countdown.reason) : passing;
  });
  const settings = usePlayback(({ countdown }) => countdown?.reason?.settings.map(settingText).join(', '));
  const isLed = usePlayback(({ led }) => led !== undefined);
  return render({ lead, rest: settings || (isLed ? '' : STORY_TEXT.runsOn) });
}
