import { useState } from 'react';
import { useStore } from 'zustand';
import type { Task } from '../../../../lessons/format/lesson.ts';
import { isForPicture, type TaskMark } from '../../../../lessons/format/tasks.ts';
import { translatedOutput } from '../../../../words/output.ts';
import { TEXT as COACH } from '../../../features/coach/text.ts';
import { Button } from '../../../kit/Button.tsx';
import { useOffScript } from '../../../lessons/player/off-script.ts';
import { restartStop } from '../../../lessons/player/runner.ts';
import { Said } from '../../../lessons/player/Said.tsx';
import { stopOf } from '../../../lessons/player/store.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { draftsStore } from '../../../lessons/tasks/drafts.ts';
import { TEXT } from '../../../lessons/tasks/text.ts';
import { latestStore, useIsRunning } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import { isPast } from '../../../session/playback.ts';
import { usePlayback, useView } from '../../../session/selectors.ts';
import { adviceOn, answerToLoss } from './advice.ts';
import { useTrouble } from './use-trouble.ts';

interface FeedbackProps {
  readonly task: Task;
  readonly mark: TaskMark | undefined;
  /** Finding out what is wrong with an app is then the student's job. */
  readonly isHomework: boolean;
}

/**
 * What stands in the way of a task, in plain words and with the real error beneath: the lesson's hint, a common
 * mistake, or else what the cluster says about an app that is not well.
 */
export function Feedback({ task, mark, isHomework }: FeedbackProps) {
  const session = useSession();
  const latest = useStore(latestStore(session));
  const isUnderWay = useLesson(openTaskOf) === latest.underWay;
  const drafts = useStore(draftsStore(session));
  const isEarlier = usePlayback(isPast);
  // The picture of an idea shows what is wrong by itself.
  const isMap = useView(({ address }) => !address.startsWith('idea/'));
  const health = useTrouble();
  // The picture's + and − lead to the right number through wrong ones.
  const stop = useLesson(stopOf);
  const isCounting = latest.shortfall?.why === 'replicas' && stop !== undefined && isForPicture(stop, task);
  const shortfall = isCounting ? undefined : latest.shortfall;
  const pods = session.mirror.keysOfKind('Pod');
  const {
    text: advice,
    error,
    isReply,
    isInEditor,
  } = adviceOn(task, mark, { ...latest, shortfall }, drafts, isUnderWay, pods);
  const isOutdated = useIsRunning() && (isReply || error !== undefined);
  // The task before this one may have asked for that error.
  const [inherited] = useState(latest.output);
  const failure = latest.output === inherited ? undefined : TEXT.failed;
  const text =
    advice ?? (error ? failure : isEarlier ? TEXT.past : latest.line && isMap && !isHomework ? health : undefined);
  if (text === undefined || isOutdated || latest.damage?.isGone) return null;
  return (
    <div key={text} ref={error ? intoSight : uncover} data-tone={error ? 'bad' : 'plain'} data-in-editor={isInEditor}>
      <Said text={text} />
      {error && <samp>{translatedOutput(error)}</samp>}
      {!isHomework && task.hints?.some((hint) => hint.rewind && text.endsWith(hint.text)) && <StartAgain />}
    </div>
  );
}

/** Says that something which the lesson has set up is gone or changed, and offers to undo that. */
export function DamageNotice({ task, mark }: Partial<Pick<FeedbackProps, 'task' | 'mark'>>) {
  const session = useSession();
  const damage = useStore(latestStore(session), (latest) => latest.damage);
  const { ending } = useOffScript();
  if (damage === undefined || ending.length > 0) return null;
  return (
    <div role="status" ref={intoSight} data-tone={damage.isGone ? 'bad' : 'plain'}>
      <Said
        text={
          answerToLoss(damage, task, mark) ?? (damage.isGone ? COACH.gone : COACH.changed)(damage.kind, damage.name)
        }
      />
      <StartAgain />
    </div>
  );
}

function StartAgain() {
  const session = useSession();
  return (
    <Button small icon="history" onClick={() => void restartStop(session)}>
      {TEXT.again}
    </Button>
  );
}

/** On a phone the card has often scrolled away by the time that a command fails. */
function intoSight(element: HTMLElement | null): void {
  element?.parentElement?.scrollIntoView({ block: 'start' });
  uncover(element);
}

const uncover = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });
