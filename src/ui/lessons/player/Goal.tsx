import { useEffect, useState } from 'react';
import { isWithheld } from '../../../lessons/format/homework.ts';
import { GOAL_SECONDS, type Goal as Wanted } from '../../../lessons/format/lesson.ts';
import type { FailedAttempt } from '../../../lessons/format/tasks.ts';
import { Button } from '../../kit/Button.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import { useNow } from '../../session/selectors.ts';
import { FailureNotice } from './FailureNotice.tsx';
import styles from './lesson.module.css';
import { movesOf } from './moves.ts';
import { Printed } from './Printed.tsx';
import { report } from './runner.ts';
import { Said } from './Said.tsx';
import { lessonStore, stopDataNow } from './store.ts';
import { TEXT } from './text.ts';
import { useLesson } from './use-lesson.ts';

/** Lets the cluster run in real time, measures the goal, and ends the stop when it is met. */
export function Goal({ goal }: { readonly goal: Wanted }) {
  const session = useSession();
  const since = useLesson(({ visits, index, isBusy, isHeld }) => (isBusy || isHeld ? undefined : visits[index]?.at));
  const isMet = useLesson(({ phase }) => phase === 'reached');
  // Runs that earlier versions saved do not say how many moves were made.
  const moves = useLesson((state) => state.moves) ?? (since === undefined ? 0 : movesOf(session.mirror.record, since));
  const now = useNow(500);
  const visits = useLesson((state) => state.visits);
  const [measured, setMeasured] = useState(0);
  // A condition is met all at once, and requests second by second.
  const segments = goal.until === undefined ? (goal.seconds ?? GOAL_SECONDS) : 1;
  const streak = isMet ? segments : measured;
  const [lacksRest, setLacksRest] = useState(false);
  const [reason, setReason] = useState<string>();
  const [failure, setFailure] = useState<FailedAttempt>();
  useEffect(() => {
    if (since === undefined) return;
    setFailure(undefined);
    const { speed } = session.playback.getState();
    session.source.speed(1);
    session.source.play();
    return () => session.source.speed(speed);
  }, [session, since]);
  useEffect(() => {
    if (since === undefined || now < since || isMet) return;
    const { index } = lessonStore(session).getState();
    call(session, 'lessons', 'streak', { stopData: stopDataNow(session), since }).then(
      ({ seconds, lacksRest, reason, isMet, failure }) => {
        const latest = lessonStore(session).getState();
        // New visits ask again by themselves, even while the clock is paused.
        if (latest.visits !== visits || latest.index !== index) return;
        setMeasured(seconds);
        setLacksRest(lacksRest);
        setReason(reason);
        setFailure(failure);
        lessonStore(session).setState({
          moves: movesOf(session.mirror.record, since),
          ...(isMet && { phase: 'reached' }),
        });
      },
      (error) => report(session, error),
    );
  }, [session, now, since, isMet, visits]);
  return (
    <div className={styles.goal}>
      <span>
        {TEXT.goal.name} <b>{goal.text}</b>
      </span>
      {isWithheld(goal.until) ? (
        <small>{TEXT.markedLater}</small>
      ) : (
        <span
          role="progressbar"
          aria-label={goal.text}
          aria-valuenow={Math.min(streak, segments)}
          aria-valuemax={segments}
          className={styles.segments}
        >
          {[...Array(segments).keys()].map((second) => (
            <i key={second} data-full={second < streak} />
          ))}
        </span>
      )}
      <span className={styles.moves}>
        <b>{TEXT.goal.moves(moves)}</b> · {TEXT.goal.free}
      </span>
      <FailureNotice failure={failure} />
      {lacksRest && (
        <p role="alert" className={styles.unmet}>
          <Prose text={reason ?? goal.unmet ?? TEXT.goal.unmet} />
        </p>
      )}
    </div>
  );
}

/** Three hints, of which one is open at a time. The last shows the solution. */
export function Hints({ goal, onMark }: { readonly goal: Wanted; onMark?(text: string): void }) {
  const session = useSession();
  const [open, setOpen] = useState(-1);
  const commands = goal.solution.flatMap((step) => (typeof step === 'string' ? { text: step, isCommand: true } : []));
  return (
    <section className={styles.hints} aria-label={TEXT.goal.hints}>
      <div className={styles.levels}>
        <b>{TEXT.goal.hints}</b>
        {goal.hints.map(({ text, mark }, i) => (
          <Button
            key={text}
            small
            aria-expanded={i === open}
            onClick={() => {
              setOpen(i === open ? -1 : i);
              if (i === goal.hints.length - 1) lessonStore(session).setState({ sawSolution: true });
              if (mark) onMark?.(mark);
            }}
          >
            {`${i + 1}. ${Object.values(TEXT.goal.levels)[i]}`}
          </Button>
        ))}
      </div>
      <div className={styles.hint} aria-live="polite">
        <Said text={goal.hints[open]?.text} />
        {open === goal.hints.length - 1 && <Printed lines={commands} />}
      </div>
    </section>
  );
}
