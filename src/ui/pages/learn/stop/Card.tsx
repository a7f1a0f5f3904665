/** What the stop asks, what came of it, and the way on. They stand together, and nothing else on the page narrates. */

import { type ReactNode, type RefObject, useEffect, useRef } from 'react';
import { isWorkedOn } from '../../../../lessons/format/homework.ts';
import type { Stop } from '../../../../lessons/format/lesson.ts';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { Question } from '../../../lessons/player/Question.tsx';
import { Said } from '../../../lessons/player/Said.tsx';
import { isAsking } from '../../../lessons/player/standing.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { Example } from '../../../lessons/tasks/Example.tsx';
import { useSession } from '../../../session/context.ts';
import { Praise } from '../stars/Score.tsx';
import { Actions } from './Actions.tsx';
import styles from './card.module.css';
import { GoalCard } from './GoalCard.tsx';
import { Narration } from './Narration.tsx';
import { Conclusion, Continue } from './OffScript.tsx';
import { TaskCard } from './TaskCard.tsx';
import type { ToolChoice } from './use-tools.ts';
import { isYourTurn, waitsForReader, YourTurn } from './YourTurn.tsx';

/** How the reader gets on from a stop. */
export interface Leading {
  onFinish?(): void;
  /** Plays the lesson up to the present stop in a new cluster. */
  onAfresh?(): void;
  /** The links that follow a challenge. */
  readonly afterGoal?: ReactNode;
  /** Homework has buttons of its own, lists all tasks at once, and keeps its conclusions for later. */
  readonly homework?: { readonly buttons: ReactNode; readonly ending: string | undefined; readonly answer?: ReactNode };
}

export interface CardProps extends Leading {
  readonly stop: Stop;
  readonly tools: ToolChoice;
}

export function Card({ isSet, ...props }: CardProps & { readonly isSet: boolean }) {
  const { stop, homework } = props;
  const isOpen = useLesson(isAsking);
  const task = useLesson(openTaskOf);
  const isOver = useLesson(({ phase }) => phase === 'reached');
  const card = useRef<HTMLElement>(null);
  // Where the column is too short for everything, the introduction makes room once the reader has got somewhere.
  useEffect(() => {
    if (task > 0 || (isOver && (stop.tasks ?? stop.goal ?? stop.question)))
      card.current?.scrollIntoView({ block: 'start' });
  }, [task, isOver, stop]);
  useKeptInSight(card, isSet && isWorkedOn(stop) && !isOpen);
  return (
    <section ref={card} className={styles.card} aria-label={stop.name}>
      {!isSet ? (
        <Actions homework={homework} />
      ) : stop.goal ? (
        <GoalCard goal={stop.goal} {...props} />
      ) : stop.tasks && !isOpen ? (
        <TaskCard key={task} tasks={stop.tasks} {...props} />
      ) : (
        <WatchCard {...props} />
      )}
    </section>
  );
}

/** The column has shrunk to the card: on a phone at work, and elsewhere if the dock needs the room. */
const SHRUNK = '[data-turn="tool"], [data-turn][data-begun="true"], [data-tight]';

/** The introduction also makes room when the reader runs a command, and when their work brings feedback or a hint. */
function useKeptInSight(card: RefObject<HTMLElement | null>, isAtWork: boolean): void {
  const terminals = terminalsStore(useSession());
  useEffect(() => {
    const element = card.current;
    if (element === null || !isAtWork) return;
    const column = element.closest<HTMLElement>('[data-task]');
    let height = element.offsetHeight;
    let hasActed = false;
    const show = (): void => void element.scrollIntoView({ block: 'start' });
    const act = (): void => {
      hasActed = true;
    };
    const observer = new ResizeObserver(() => {
      column?.style.setProperty('--card', `${element.offsetHeight}px`);
      if (hasActed && element.offsetHeight > height) show();
      height = element.offsetHeight;
    });
    observer.observe(element);
    const ofColumn = new ResizeObserver(() => column?.closest(SHRUNK) && show());
    if (column) ofColumn.observe(column);
    element.addEventListener('click', act);
    const stop = terminals.subscribe(({ typedAt }, before) => {
      if (typedAt === before.typedAt) return;
      act();
      show();
    });
    return () => {
      observer.disconnect();
      ofColumn.disconnect();
      column?.style.removeProperty('--card');
      element.removeEventListener('click', act);
      stop();
    };
  }, [card, terminals, isAtWork]);
}

/** A stop that the lesson plays, after a prediction if it asks for one. */
function WatchCard({ stop, homework, onAfresh, onFinish = () => {} }: CardProps) {
  const state = useLesson((all) => all);
  const { phase } = state;
  const isTurn = isYourTurn(state);
  return (
    <>
      <Conclusion onAfresh={onAfresh} meanwhile={<Said className={styles.beat} text={LESSON.watch} />}>
        {!isAsking(state) && <Said className={styles.asked} text={stop.question?.ask} />}
        <Question isHeld={waitsForReader(stop)} />
        {homework?.answer}
        {phase === 'before' && <Example text={stop.example} />}
        {isTurn && <YourTurn stop={stop} />}
        {phase === 'before' && stop.control && !stop.question && <p>{LESSON.tryFirst}</p>}
        {phase === 'playing' && <Narration />}
        {phase === 'reached' && <Said className={styles.say} text={stop.say ?? homework?.ending} />}
      </Conclusion>
      <Actions homework={homework} links={<Praise stop={stop} />}>
        {!isTurn && !isAsking(state) && <Continue onFinish={onFinish} />}
      </Actions>
    </>
  );
}
