import type { ReactNode } from 'react';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { plain } from '../../../export/drill/words.ts';
import type { DrillRow } from '../../../model/drill-rows.ts';
import { useSession } from '../../session/context.ts';
import styles from './Drill.module.css';
import { watch } from './store.ts';
import { PAGE } from './text.ts';

interface WatchProps {
  readonly row: DrillRow;
  readonly say: Sentences;
  readonly label?: string;
}

/** Opens the run of a row. */
export function Watch({ row, say, label }: WatchProps): ReactNode {
  const session = useSession();
  const failure = plain(say.failure(row.failure));
  return (
    <button
      type="button"
      className={styles.link}
      title={PAGE.watchOf(failure)}
      aria-label={label ? undefined : PAGE.watchOf(failure)}
      onClick={() => void watch(session, row, failure, plain(say.result(row)))}
    >
      {label ?? PAGE.watch}
    </button>
  );
}
