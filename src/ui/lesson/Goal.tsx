import { useEffect, useState } from 'react';
import type { Goal as Wanted } from '../../lessons/lesson.ts';
import { cluster } from '../store/cluster.ts';
import { mirror } from '../store/mirror.ts';
import { playback } from '../store/playback.ts';
import { useNow } from '../store/selectors.ts';
import styles from './lesson.module.css';
import { movesOf } from './moves.ts';
import { Printed } from './Printed.tsx';
import { Prose } from './Prose.tsx';
import { report } from './runner.ts';
import { call, cueOf, lessonStore } from './store.ts';
import { TEXT } from './text.ts';
import { useLesson } from './use-lesson.ts';

/** Lets the cluster run in real time, measures the goal, and ends the stop when it is met. */
export function Goal({ goal }: { readonly goal: Wanted }) {
  const since = useLesson(({ visits, index, isBusy }) => (isBusy ? undefined : visits[index]?.at));
  const isMet = useLesson(({ phase }) => phase === 'reached');
  const moves = useLesson((state) => state.moves ?? 0);
  const now = useNow(500);
  const [streak, setStreak] = useState(0);
  useEffect(() => {
    if (since === undefined) return;
    const { speed } = playback.getState();
    cluster().speed(1);
    cluster().play();
    return () => cluster().speed(speed);
  }, [since]);
  useEffect(() => {
    if (since === undefined || now < since || isMet) return;
    const asked = lessonStore.getState();
    call('streak', cueOf(asked, asked.index)).then((seconds) => {
      const { visits, index } = lessonStore.getState();
      if (visits !== asked.visits || index !== asked.index) return;
      setStreak(seconds);
      lessonStore.setState({
        moves: movesOf(mirror.record, since),
        ...(seconds >= goal.seconds && { phase: 'reached' }),
      });
    }, report);
  }, [now, since, isMet, goal.seconds]);
  return (
    <div className={styles.goal}>
      <span>
        {TEXT.goal.name} <b>{goal.text}</b>
      </span>
      <span
        role="progressbar"
        aria-label={goal.text}
        aria-valuenow={Math.min(streak, goal.seconds)}
        aria-valuemax={goal.seconds}
        className={styles.segments}
      >
        {[...Array(goal.seconds).keys()].map((second) => (
          <i key={second} data-full={second < streak} />
        ))}
      </span>
      <span className={styles.moves}>
        <b>{TEXT.goal.moves(moves)}</b> · {TEXT.goal.free}
      </span>
    </div>
  );
}

/** Three hints; each opens by a press and stays open. */
export function Hints({ goal, onMark }: { readonly goal: Wanted; onMark?(text: string): void }) {
  const commands = goal.solution.flatMap((step) => (typeof step === 'string' ? { text: step, isCommand: true } : []));
  return (
    <section className={styles.hints} aria-label={TEXT.goal.hints}>
      {goal.hints.map(({ text, mark }, i) => (
        <details key={text} onToggle={() => mark && onMark?.(mark)}>
          <summary>
            <i aria-hidden="true">{i + 1}</i> {TEXT.goal.levels[i]} <span aria-hidden="true">{TEXT.goal.show}</span>
          </summary>
          <p>
            <Prose text={text} />
          </p>
          {i === goal.hints.length - 1 && <Printed lines={commands} />}
        </details>
      ))}
    </section>
  );
}
