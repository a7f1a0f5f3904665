import { type ReactNode, useRef } from 'react';
import { useChangingLines } from '../../../features/terminal/use-changing-lines.ts';
import { useVisibleRoom } from '../../../kit/use-visible-room.ts';
import { stopOf } from '../../../lessons/player/store.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { TaskList } from '../../../lessons/tasks/TaskList.tsx';
import { TaskTools } from '../../../lessons/tasks/TasksInGuide.tsx';
import { TEXT } from '../../../lessons/tasks/text.ts';
import { useMarking } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import { closeDock } from '../../../session/dock.ts';
import { useView } from '../../../session/selectors.ts';
import styles from './TaskOnPhone.module.css';

/** Marks the present stop's tasks. While the guide is closed, it shows the open one above the picture or the panel. */
export default function TaskOnPhone(): ReactNode {
  const session = useSession();
  const stop = useLesson(stopOf);
  const open = useLesson(openTaskOf);
  const sheet = useView((state) => state.sheet);
  useMarking();
  useVisibleRoom(useRef(document.documentElement));
  useChangingLines(() => closeDock(session));
  if (stop?.tasks === undefined || sheet === 'guide') return null;
  const all = stop.tasks.length;
  return (
    <section className={styles.task} aria-label={stop.name} aria-live="polite" data-task="">
      {open < 0 ? (
        <p className={styles.done}>{TEXT.count(all, all)}</p>
      ) : (
        <div key={open} className={styles.scrolls}>
          <TaskList tasks={stop.tasks} showsFeedback isBrief />
        </div>
      )}
      {open >= 0 && sheet !== 'dock' && <TaskTools stop={stop} />}
    </section>
  );
}
