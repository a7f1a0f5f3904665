import type { ReactNode } from 'react';
import type { Beat } from '../../../../model/protocol/story.ts';
import { TEXT as DIAGRAM } from '../../../../scene/kit/diagram-text.ts';
import type { Situation } from '../../../../scene/kit/scene.ts';
import { waitText as passingText } from '../../../../scene/kit/sentence.ts';
import { settingText, waitText } from '../../../../scene/kit/wait-text.ts';
import { STORY_TEXT } from '../../../kit/story-text.ts';
import { minuteText } from '../../../kit/time.ts';
import type { LongWait } from '../../../session/countdown.ts';
import { useMirror, usePlayback } from '../../../session/selectors.ts';
import styles from './Countdown.module.css';
import { useSkipping } from './use-skipping.ts';

/** The time that is left of a long wait. Beside an action's result, it also says what is waited for. */
export function Countdown({ wait: { beat, followsResult } }: { readonly wait: LongWait }): ReactNode {
  const until = usePlayback(({ countdown }) => countdown?.until ?? 0);
  const seconds = useMirror('now', ({ now }) => Math.ceil((until - now) / 1000));
  const isEnding = usePlayback(({ countdown }) => countdown?.isEnding === true);
  const isUnwanted = usePlayback(({ playing, countdown }) => playing && countdown?.isUnwanted === true);
  const isSkipping = useSkipping(isUnwanted && !isEnding && !followsResult) || (isEnding && seconds > 1);
  const caption = followsResult ? (beat.wait?.settings[0]?.name ?? STORY_TEXT.ofRetries) : STORY_TEXT.toWait;
  return (
    <p
      className={styles.countdown}
      role="timer"
      aria-live="off"
      title={beat.wait && waitText(beat.wait)}
      data-countdown=""
    >
      <b>{minuteText(seconds * 1000).replace(/^0/, '')}</b> <span>{isSkipping ? STORY_TEXT.skipping : caption}</span>
    </p>
  );
}

interface AwaitedProps {
  readonly beat: Beat;
  render(words: Situation): ReactNode;
}

/** Says why the cluster waits, but not what happens next, which a class may be asked to guess. */
export function Awaited({ beat, render }: AwaitedProps): ReactNode {
  const { wait } = beat;
  const passing = passingText(beat);

  const lead = wait && passing === DIAGRAM.timePasses ? waitText(wait) : passing;
  const settings = wait?.settings.map(settingText).join(', ');
  return render({ lead, rest: settings || STORY_TEXT.runsOn });
}
