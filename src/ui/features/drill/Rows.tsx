import { Fragment, type ReactNode, useState } from 'react';
import { type Line, lineOf, linesOf } from '../../../export/drill/lines.ts';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { TEXT } from '../../../export/drill/words.ts';
import type { DrillReport } from '../../../model/drill.ts';
import { isQuiet } from '../../../model/drill-rows.ts';
import styles from './Drill.module.css';
import { Prose } from './Prose.tsx';
import { Axis, Strip } from './Strip.tsx';
import { PAGE } from './text.ts';
import { Watch } from './Watch.tsx';

interface RowsProps {
  readonly report: DrillReport;
  readonly say: Sentences;
}

/** The table of failures. Those with the same finding share one row, which opens. */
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
        {linesOf(report, say).map((line) => (
          <Row key={JSON.stringify(line.row.failure)} {...{ line, report, say }} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ line, isInner, ...props }: RowsProps & { readonly line: Line; readonly isInner?: true }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const { report, say } = props;
  const { rows, row, failure, cost, reason, details } = line;
  const isClear = cost === TEXT.cost.none && say.doubts(rows).length === 0;
  // The cost names the workloads that are down for longest.
  const others = row.down.filter(({ workload }) => !cost.includes(say.name(workload))).length;
  return (
    <Fragment>
      <tr className={isInner && styles.inner}>
        <th scope="row">
          <Prose>{failure}</Prose>
        </th>
        <td>
          <Strip row={row} survey={report.survey} isUnderstated={say.isUnderstated(row)} />
        </td>
        <td>
          <b className={isQuiet(row) ? (isClear ? styles.good : undefined) : styles.bad}>
            <Prose>{cost}</Prose>
          </b>
          <p>
            <Prose>{reason}</Prose>
          </p>
          {rows.length === 1 && details.length > 0 && (
            <details>
              <summary>{others > 0 ? PAGE.moreDown(others) : TEXT.details}</summary>
              {details.map((detail) => (
                <p key={detail} className={styles.detail}>
                  <Prose>{detail}</Prose>
                </p>
              ))}
            </details>
          )}
        </td>
        <td>
          {rows.length > 1 ? (
            <button type="button" className={styles.link} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {isOpen ? PAGE.hide : PAGE.show}
            </button>
          ) : (
            <Watch {...{ row, say }} />
          )}
        </td>
      </tr>
      {isOpen &&
        rows.length > 1 &&
        rows.map((one) => <Row key={JSON.stringify(one.failure)} line={lineOf(one, say)} isInner {...props} />)}
    </Fragment>
  );
}
