import { useEffect, useState } from 'react';
import type { Exam, ExamAttempt } from '../../../lessons/format/exam.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { Icon } from '../../kit/icons.tsx';
import { useSession } from '../../session/context.ts';
import { outcomeOf, scoreText } from './ExamTasks.tsx';
import styles from './exam.module.css';
import { changeAttempt, deadlineOf, endAttempt } from './exam-attempt.ts';
import { TEXT } from './exam-text.ts';
import { BackToLearn } from './stop/Frame.tsx';

/** A screen reader is told when so many minutes are left. */
const WARNINGS = [1, 5, 15];

interface Attempting {
  readonly exam: Exam;
  readonly attempt: ExamAttempt;
}

interface ExamBarProps extends Pick<Attempting, 'exam'> {
  readonly attempt: ExamAttempt | undefined;
  onAgain(): void;
}

export function ExamBar({ exam, attempt, onAgain }: ExamBarProps) {
  return (
    <>
      <BackToLearn section="#fix-it" />
      {attempt && <TaskNumbers exam={exam} attempt={attempt} />}
      {attempt && attempt.endedAt === undefined && <Clock exam={exam} attempt={attempt} />}
      {attempt?.marks && <Button onClick={onAgain}>{TEXT.again}</Button>}
    </>
  );
}

function TaskNumbers({ exam, attempt: { shown, flagged, marks } }: Attempting) {
  const session = useSession();
  const button = (index: number | undefined) => ({
    type: 'button' as const,
    'aria-current': index === shown ? ('step' as const) : undefined,
    onClick: () => changeAttempt(session, { shown: index }),
  });
  return (
    <nav className={styles.numbers} aria-label={TEXT.tasks}>
      <button {...button(undefined)}>{marks ? TEXT.result : TEXT.overview}</button>
      {exam.tasks.map((task, i) => {
        const isFlagged = marks === undefined && flagged.includes(i);
        const label = [`${i + 1}. ${task.title}`, isFlagged && TEXT.flagged, marks && scoreText(task, marks[i])]
          .filter(Boolean)
          .join(', ');
        return (
          <button
            key={label}
            {...button(i)}
            title={label}
            aria-label={label}
            data-flagged={isFlagged}
            data-outcome={marks && outcomeOf(marks[i])}
          >
            {i + 1}
          </button>
        );
      })}
    </nav>
  );
}

/** Counts down in real time, and ends the exam at zero or on request. */
function Clock({ exam, attempt }: Attempting) {
  const session = useSession();
  const [now, setNow] = useState(Date.now);
  const [isAsking, setIsAsking] = useState(false);
  const seconds = Math.max(0, Math.ceil((deadlineOf(exam, attempt) - now) / 1000));
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  useEffect(() => {
    if (seconds === 0) endAttempt(session, exam);
  }, [session, exam, seconds]);
  const warning = WARNINGS.find((minutes) => seconds <= minutes * 60);
  const twoDigits = (count: number): string => String(Math.floor(count) % 60).padStart(2, '0');
  return (
    <div className={styles.time}>
      <span role="timer" aria-label={TEXT.timeLeft} className={styles.clock} data-late={warning !== undefined}>
        <Icon name="clock" /> {`${Math.floor(seconds / 3600)}:${twoDigits(seconds / 60)}:${twoDigits(seconds)}`}
      </span>
      <span className="visually-hidden" aria-live="polite">
        {warning !== undefined && seconds > (warning - 1) * 60 && TEXT.minutesLeft(warning)}
      </span>
      <Button onClick={() => setIsAsking(true)}>{TEXT.end}</Button>
      {isAsking && (
        <Dialog title={TEXT.endQuestion} closeLabel={TEXT.goOn} onClose={() => setIsAsking(false)}>
          <div className={styles.ending}>
            <p>{TEXT.endAbout(attempt.flagged.length)}</p>
            <Button look="primary" onClick={() => endAttempt(session, exam)}>
              {TEXT.endNow}
            </Button>
          </div>
        </Dialog>
      )}
    </div>
  );
}
