import { useEffect, useState } from 'react';
import type { Streak } from '../../../lessons/format/calls.ts';
import { isWithheld } from '../../../lessons/format/homework.ts';
import { GOAL_SECONDS, type Goal as Wanted } from '../../../lessons/format/lesson.ts';
import { textOfShortfall } from '../../../lessons/homework/attempt-text.ts';
import { Button } from '../../kit/Button.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import { useNow } from '../../session/selectors.ts';
import { FailureNotice } from './FailureNotice.tsx';
import styles from './lesson.module.css';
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
  const moves = useLesson((state) => state.moves);
  // Runs that earlier versions saved do not say how many moves were made.
  const isOver = isMet && moves !== undefined;
  const now = useNow(500);
  const visits = useLesson((state) => state.visits);
  const [measured, setMeasured] = useState<Streak>();
  // A condition is met all at once, and requests second by second.
  const segments = goal.until === undefined ? (goal.seconds ?? GOAL_SECONDS) : 1;
  const streak = isMet ? segments : (measured?.seconds ?? 0);
  const objections = measured ? objectionsTo(goal, measured) : [];
  useEffect(() => {
    if (since === undefined) return;
    setMeasured(undefined);
    const { speed } = session.playback.getState();
    session.source.speed(1);
    session.source.play();
    return () => session.source.speed(speed);
  }, [session, since]);
  useEffect(() => {
    if (since === undefined || now < since || isOver) return;
    const { index } = lessonStore(session).getState();
    call(session, 'lessons', 'streak', { stopData: stopDataNow(session), since }).then(
      ({ moves, par, ...streak }) => {
        const latest = lessonStore(session).getState();
        // New visits ask again by themselves, even while the clock is paused.
        if (latest.visits !== visits || latest.index !== index) return;
        setMeasured(streak);
        lessonStore(session).setState({ moves, par, ...(streak.isMet && { phase: 'reached' }) });
      },
      (error) => report(session, error),
    );
  }, [session, now, since, isOver, visits]);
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
        <b>{TEXT.goal.moves(moves ?? 0)}</b> · {TEXT.goal.free}
      </span>
      <FailureNotice failure={measured?.failure} />
      {objections.length > 0 && (
        <p role="alert" className={styles.unmet}>
          <Prose text={objections.join(' ')} />
        </p>
      )}
    </div>
  );
}

/** Whole sentences: the goal's own, and the part that is not met. */
function objectionsTo({ unmet }: Wanted, { lacksRest, reason, shortfall, isAside }: Streak): string[] {
  const own = isAside ? undefined : (reason ?? unmet);
  return [...(lacksRest ? [own ?? TEXT.goal.unmet] : []), ...(shortfall ? [textOfShortfall(shortfall)] : [])];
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
