import type { ReactNode } from 'react';
import type { Namer } from '../../../own-app/report/names.ts';
import { effortOf } from '../../../own-app/report/order.ts';
import type { DrillProgress } from '../../../own-app/report/run.ts';
import styles from './Drill.module.css';
import { Prose } from './Prose.tsx';
import { PAGE } from './text.ts';

/** How far a running drill has got. While it only tests changes, the answers are final. */
export function Progress({ progress, say }: { readonly progress: DrillProgress; readonly say: Namer }): ReactNode {
  const { survey, rows, next } = progress;
  if (next === undefined) return null;
  const { isRetry, done, all, failure } = next;
  const played = effortOf(rows.map((row) => row.failure));
  // The failure that is being played counts as half done.
  const bar = isRetry
    ? { value: done + 0.5, max: all }
    : { value: played + effortOf([failure]) / 2, max: effortOf(survey.failures) };
  return (
    <p className={styles.progress} data-final={isRetry}>
      <progress aria-label={PAGE.title} {...bar} />
      <span>
        <Prose>{isRetry ? PAGE.retrying({ run: done + 1, all }) : PAGE.now(say.failure(failure))}</Prose>
      </span>
    </p>
  );
}
