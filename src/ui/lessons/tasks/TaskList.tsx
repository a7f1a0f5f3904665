import { type ComponentType, createContext, type ReactNode, use, useState } from 'react';
import { isWithheld } from '../../../lessons/format/homework.ts';
import type { Task } from '../../../lessons/format/lesson.ts';
import { solutionLines } from '../../../lessons/format/tasks.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { Icon } from '../../kit/icons.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { FailureNotice } from '../player/FailureNotice.tsx';
import { Said } from '../player/Said.tsx';
import { marksOf, openTaskOf } from '../player/task-stops.ts';
import { TEXT as LESSON } from '../player/text.ts';
import { useLesson } from '../player/use-lesson.ts';
import { Example } from './Example.tsx';
import styles from './TaskList.module.css';
import { TEXT } from './text.ts';

interface TaskListProps {
  readonly tasks: readonly Task[];
  /** The hint that describes what is wrong now is shown without being asked for. */
  readonly showsFeedback?: boolean;
  /** Leaves out all tasks but the first open one. */
  readonly isBrief?: boolean;
}

/** What a page shows below each open task. */
export const BelowOpenTask = createContext<ComponentType<{ task: Task; index: number }> | undefined>(undefined);

/** The tasks of the present stop, ticked off by their marks. The first open one offers its hints, and then its solution. */
export function TaskList({ tasks, showsFeedback, isBrief }: TaskListProps) {
  const Below = use(BelowOpenTask);
  const marks = useLesson(marksOf);
  const present = useLesson(openTaskOf);
  return (
    <ol className={styles.tasks} aria-label={TEXT.tasks}>
      {tasks.map((task, i) => {
        const state = marks[i]?.isDone ? 'done' : i === present ? 'now' : 'later';
        if (isBrief && state !== 'now') return null;
        const feedback = showsFeedback ? task.hints?.[marks[i]?.hint ?? -1]?.text : undefined;
        return (
          <li key={task.text} data-state={state} aria-current={state === 'now' ? 'step' : undefined}>
            {state === 'done' ? (
              <i role="img" aria-label={TEXT.done}>
                <Icon name="check" size={13} />
              </i>
            ) : (
              <i aria-hidden="true">{i + 1}</i>
            )}
            <p className={styles.text}>
              <Prose text={task.text} />
              {isWithheld(task.until) && <small> ({LESSON.markedLater})</small>}
            </p>
            {state === 'now' && <Help task={task} feedback={feedback} />}
            <FailureNotice failure={marks[i]?.failure} />
            {state !== 'done' && Below && <Below task={task} index={i} />}
            {state !== 'done' && <Example text={task.example} />}
          </li>
        );
      })}
    </ol>
  );
}

function Help({ task, feedback }: { readonly task: Task; readonly feedback?: string }) {
  const { button, shown } = useHints(task);
  return (
    <>
      {button}
      <div className={styles.help} aria-live="polite">
        <Said className={styles.feedback} text={feedback} />
        {shown}
      </div>
    </>
  );
}

/** One button goes through a task's hints to its solution, and then hides them. */
export function useHints({ hints = [], solution }: Task): { button: ReactNode; shown: ReactNode; isSolution: boolean } {
  const [level, setLevel] = useState(0);
  const general = hints.filter(({ when }) => when === undefined);
  const last = general.length + (solution.length > 0 ? 1 : 0);
  const more = level >= general.length ? TEXT.solution : level === 0 ? TEXT.hint : TEXT.anotherHint;
  const isSolution = level > general.length;
  return {
    isSolution,
    button: last > 0 && (
      <button type="button" aria-expanded={level > 0} onClick={() => setLevel((level + 1) % (last + 1))}>
        {level === last ? TEXT.hide : more}
      </button>
    ),
    shown: isSolution ? <Solution steps={solution} /> : level > 0 && <Said text={general[level - 1]?.text} />,
  };
}

function Solution({ steps }: { readonly steps: readonly Step[] }) {
  return <Example label={TEXT.solution} text={solutionLines(steps).join('\n')} />;
}
