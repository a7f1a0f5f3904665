import type { ReactNode } from 'react';
import type { DrillRow } from '../../../model/drill/rows.ts';
import type { Survey } from '../../../model/drill/survey.ts';
import { wordsOfRow } from '../../../own-app/report/costs.ts';
import { Namer } from '../../../own-app/report/names.ts';
import { plain } from '../../../own-app/report/words.ts';
import { paragraphOf, withStop } from '../../../words/writing.ts';
import { useSession } from '../../session/context.ts';
import styles from './Drill.module.css';
import { watch } from './store.ts';
import { PAGE } from './text.ts';

interface WatchProps {
  readonly row: DrillRow;
  readonly survey: Survey;
  readonly label?: string;
}

/** Opens the run of a row. */
export function Watch({ row, survey, label }: WatchProps): ReactNode {
  const session = useSession();
  const words = wordsOfRow(row, survey, new Namer(survey));
  const failure = plain(words.failure);
  return (
    <button
      type="button"
      className={styles.link}
      title={PAGE.watchOf(failure)}
      aria-label={label ? undefined : PAGE.watchOf(failure)}
      onClick={() => void watch(session, row, failure, plain(paragraphOf([withStop(words.cost), ...words.facts])))}
    >
      {label ?? PAGE.watch}
    </button>
  );
}
