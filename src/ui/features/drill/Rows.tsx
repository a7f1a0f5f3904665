import type { ReactNode } from 'react';
import type { DrillReport } from '../../../model/drill/protocol.ts';
import { type DrillRow, isQuiet } from '../../../model/drill/rows.ts';
import { wordsOfRow } from '../../../own-app/report/costs.ts';
import type { Namer } from '../../../own-app/report/names.ts';
import { TEXT } from '../../../own-app/report/words.ts';
import { paragraphOf } from '../../../words/writing.ts';
import styles from './Drill.module.css';
import { Prose } from './Prose.tsx';
import { Axis, Strip } from './Strip.tsx';
import { Watch } from './Watch.tsx';

interface RowsProps {
  readonly report: DrillReport;
  readonly say: Namer;
}

/** The table of failures.  */
export function Rows({ report, say }: RowsProps): ReactNode {
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">{TEXT.columns.failure}</th>
          <th scope="col">
            <span className="visually-hidden">{TEXT.columns.requests}</span>
            <Axis />
          </th>
          <th scope="col" colSpan={2}>
            {TEXT.columns.cost}
          </th>
        </tr>
      </thead>
      <tbody>
        {report.rows.map((row) => (
          <Row key={JSON.stringify(row.failure)} row={row} report={report} say={say} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ row, report: { survey }, say }: RowsProps & { readonly row: DrillRow }): ReactNode {
  const { failure, cost, facts, why } = wordsOfRow(row, survey, say);
  return (
    <tr>
      <th scope="row">
        <Prose>{failure}</Prose>
      </th>
      <td>
        <Strip row={row} survey={survey} />
      </td>
      <td>
        <b className={isQuiet(row) ? undefined : styles.bad}>
          <Prose>{cost}</Prose>
        </b>
        <p>
          <Prose>{paragraphOf([...facts, why])}</Prose>
        </p>
      </td>
      <td>
        <Watch row={row} survey={survey} />
      </td>
    </tr>
  );
}
