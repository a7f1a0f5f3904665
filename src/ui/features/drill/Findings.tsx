import type { ReactNode } from 'react';
import type { Finding } from '../../../export/drill/findings.ts';
import { patchOf } from '../../../export/drill/patch.ts';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { TEXT } from '../../../export/drill/words.ts';
import type { Survey } from '../../../model/drill.ts';
import { CopyButton } from './CopyButton.tsx';
import styles from './Findings.module.css';
import { Prose } from './Prose.tsx';
import { PAGE } from './text.ts';
import { Watch } from './Watch.tsx';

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
        <Prose>{[...victims, ...why].join(' ')}</Prose>
      </p>
      <p className={styles.result}>
        <Prose>{result}</Prose> {measure && <b className={fix && styles.gain}>{measure}</b>}
      </p>
      <div className={styles.links}>
        {rows[0] && <Watch row={rows[0]} say={say} label={PAGE.watchFailure} />}
        {fix && <Watch row={fix.row} say={say} label={PAGE.watchFixed} />}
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
