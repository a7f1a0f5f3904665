import { useEffect, useState } from 'react';
import type { Check } from '../../../lessons/format/calls.ts';
import { isWithheld } from '../../../lessons/format/homework.ts';
import type { Task } from '../../../lessons/format/lesson.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import { missingLinesOf, type Secret } from '../../../lessons/homework/missing-lines.ts';
import { repeat } from '../../kit/repeat.ts';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import { TEXT } from '../homework/text.ts';
import { lessonStore, stopOf } from '../player/store.ts';
import { taskQuestionOf } from '../player/task-stops.ts';
import { useLesson } from '../player/use-lesson.ts';
import styles from './hand-in.module.css';

const LOOK_EVERY_MS = 1_500;

interface OpenTask {
  readonly task: Task;
  readonly index: number;
}

/** Tells a student why a task is not ticked off. A link or a package may have conditions that are answers, which it keeps back. */
export function WhatIsMissing(props: OpenTask) {
  const [isShown, setIsShown] = useState(false);
  const isPredicted = useLesson((state) => stopOf(state)?.question !== undefined);
  if (isWithheld(props.task.until)) return null;
  const place = props.task.told === 'all' ? undefined : 'place';
  return (
    <div className={styles.lacking}>
      <button type="button" aria-expanded={isShown} onClick={() => setIsShown(!isShown)}>
        {TEXT.work.whatIsMissing}
      </button>
      <div aria-live="polite">{isShown && <Unmet {...props} secret={isPredicted ? 'outcome' : place} />}</div>
    </div>
  );
}

function Unmet({ task, index, secret }: OpenTask & { readonly secret?: Secret }) {
  const session = useSession();
  const [checks, setChecks] = useState<readonly Check[]>();
  useEffect(() => {
    const look = async (): Promise<void> => {
      const state = lessonStore(session).getState();
      // The marking of the same tasks reports any failure.
      if (!state.isBusy)
        await call(session, 'teaching', 'checks', { ...taskQuestionOf(state), index }).then(setChecks, () => {});
    };
    return repeat(look, LOOK_EVERY_MS);
  }, [session, index]);
  if (checks === undefined) return <p>…</p>;
  const lines = missingLinesOf(checks, task.told, secret);
  if (lines.length === 0 && task.afterPrevious) return <p>{HOMEWORK.feedback.tooEarly}</p>;
  return lines.map((line) => <p key={line}>{line}</p>);
}
