import type { StopRun } from '../../../../lessons/format/calls.ts';
import { minuteText } from '../../../kit/time.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useNow } from '../../../session/selectors.ts';
import styles from './stop.module.css';
import { TEXT } from './text.ts';

/** A stop that lasts longer than this in the cluster is much quicker on the wall. */
const LONG_MS = 45_000;

export const isTimed = (run: StopRun | undefined): run is StopRun =>
  run !== undefined && run.end - run.since >= LONG_MS;

/** How much of the cluster's time has passed in a long stop. */
export function Stopwatch() {
  const run = useLesson(({ visits, index, phase }) => (phase === 'before' ? undefined : visits[index]?.stopRun));
  const isOver = useLesson(({ phase }) => phase === 'reached');
  const now = useNow(500);
  if (!isTimed(run)) return null;
  return (
    <aside className={styles.stopwatch}>
      <b>{minuteText((isOver ? run.end : now) - run.since).replace(/^0/, '')}</b>
      {TEXT.elapsed}
    </aside>
  );
}
