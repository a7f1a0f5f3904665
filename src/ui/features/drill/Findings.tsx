import type { ReactNode } from 'react';
import type { Finding } from '../../../export/drill/findings.ts';
import { patchOf } from '../../../export/drill/patch.ts';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { TEXT } from '../../../export/drill/words.ts';
import type { DrillRow } from '../../../model/drill-rows.ts';
import type { Survey } from '../../../model/drill-survey.ts';
import { CopyButton } from './CopyButton.tsx';
import page from './Drill.module.css';
import styles from './Findings.module.css';
import { Prose } from './Prose.tsx';
import { focusRoleOf } from './Roles.tsx';
import { Axis, Strip, StripKey } from './Strip.tsx';
import { PAGE } from './text.ts';
import { Watch } from './Watch.tsx';

const SHOWN_REASONS = 2;
/** The advice for these depends on what a workload is taken for. */
const BY_ROLE: readonly Finding['weakness'][] = [
  'data',
  'database',
  'memory',
  'volume',
  'files',
  'maybeFiles',
  'cache',
  'dispensable',
  'single',
  'maybeState',
  'doubled',
  'singleton',
  'deliberate',
  'stateful',
  'surge',
  'budget',
];

interface FindingsProps {
  readonly findings: readonly Finding[];
  readonly survey: Survey;
  readonly say: Sentences;
  /** Whether all failures have been played, so that the order is final. */
  readonly isFinal: boolean;
}

export function Findings({ findings, isFinal, ...props }: FindingsProps): ReactNode {
  if (findings.length === 0) return null;
  return (
    <div className={styles.findings}>
      <h3>{isFinal ? TEXT.findings.heading : PAGE.soFar}</h3>
      {findings.some(({ rows }) => rows.length > 0) && <StripKey rows={findings.flatMap(({ rows }) => rows)} />}
      <ol>
        {findings.map((finding) => (
          <li key={finding.weakness}>
            <Card {...{ finding }} {...props} />
          </li>
        ))}
      </ol>
    </div>
  );
}

function Card({
  finding,
  survey,
  say,
}: Pick<FindingsProps, 'survey' | 'say'> & { readonly finding: Finding }): ReactNode {
  const { title, workloads, cost, victims, why, result, measure, rows, fix } = finding;
  const before = fix?.before ?? rows[0];
  // The requests of a run show neither a lost quorum nor a job that runs twice.
  const isMeasured = finding.weakness !== 'majority' && finding.weakness !== 'doubled';
  // Where no request reaches them, the lost ones are the cost of other workloads.
  const isUnreached =
    !workloads.some((key) => say.isNeeded(key)) && before?.down.some(({ workload }) => workloads.includes(workload));
  const only = fix?.only ?? (isUnreached ? workloads : undefined);
  const shownOf = (row: DrillRow): DrillRow =>
    only ? { ...row, entrances: [], down: row.down.filter(({ workload }) => only.includes(workload)) } : row;
  const more = [...why.slice(SHOWN_REASONS), ...victims].join(' ');
  return (
    <div className={styles.finding}>
      <h4>
        <Prose>{title}</Prose>{' '}
        {workloads.every((key) => survey.standings[key]?.isStandIn) && (
          <span className={styles.assumed}>{PAGE.assumed}</span>
        )}
      </h4>
      <p>
        <b className={styles.cost}>
          <Prose>{cost}</Prose>
        </b>{' '}
        <Prose>{why.slice(0, SHOWN_REASONS).join(' ')}</Prose>
      </p>
      {before && isMeasured && (
        <div className={styles.runs}>
          <span>{only ? PAGE.ownDowntime(only.length) : PAGE.worst(before.failure.kind)}</span>
          <Axis />
          <Watch row={before} say={say} label={PAGE.watchFailure} />
          <Strip row={shownOf(before)} survey={survey} />
          {fix && (
            <>
              <Watch row={fix.row} say={say} label={PAGE.watchFixed} />
              <Strip row={shownOf(fix.row)} survey={survey} />
            </>
          )}
        </div>
      )}
      <p className={styles.result}>
        <Prose>{result}</Prose> {measure && <b className={fix && styles.gain}>{measure}</b>}
      </p>
      {finding.inChart && (
        <p className={styles.values}>
          <Prose>{finding.inChart}</Prose>
        </p>
      )}
      <div className={styles.links}>
        {before && !isMeasured && <Watch row={before} say={say} label={PAGE.watchFailure} />}
        {more && (
          <details>
            <summary>{TEXT.details}</summary>
            <Prose>{more}</Prose>
          </details>
        )}
        {BY_ROLE.includes(finding.weakness) && (
          <button type="button" className={page.link} onClick={() => focusRoleOf(workloads[0] ?? '')}>
            {PAGE.roles.correct(workloads.length)}
          </button>
        )}
        {fix && <CopyButton label={PAGE.copyPatch} text={patchOf(fix.changes)} file="patch.yaml" />}
        {fix && (
          <details>
            <summary>{PAGE.showPatch}</summary>
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard. */}
            <pre tabIndex={0}>{patchOf(fix.changes)}</pre>
          </details>
        )}
      </div>
    </div>
  );
}
