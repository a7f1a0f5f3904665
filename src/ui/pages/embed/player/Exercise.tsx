import { lazy } from 'react';
import type { Stop } from '../../../../lessons/format/lesson.ts';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { Goal, Hints } from '../../../lessons/player/Goal.tsx';
import { TaskList } from '../../../lessons/tasks/TaskList.tsx';
import { useMarking } from '../../../lessons/tasks/use-marking.ts';
import styles from './Embed.module.css';

const Terminal = lazy(() =>
  import('../../../features/terminal/Terminal.tsx').then(({ Terminal }) => ({ default: Terminal })),
);

/** The goal or the tasks of a stop, beside a terminal to do them in. */
export default function Exercise({ stop: { goal, tasks } }: { readonly stop: Stop }) {
  useMarking();
  return (
    <div className={styles.exercise}>
      <div className={styles.wanted}>
        {goal && <Goal goal={goal} />}
        {goal && <Hints goal={goal} />}
        {tasks && <TaskList tasks={tasks} showsFeedback />}
      </div>
      <div className={styles.terminal}>
        <Boundary>
          <Terminal takesFocus={false} />
        </Boundary>
      </div>
    </div>
  );
}
