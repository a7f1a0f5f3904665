import type { ReactNode } from 'react';
import type { Finding } from '../../../export/drill/findings.ts';
import { patchOf } from '../../../export/drill/patch.ts';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { CopyButton } from './CopyButton.tsx';
import styles from './Findings.module.css';
import { Prose } from './Prose.tsx';
import { PAGE } from './text.ts';
import { Watch } from './Watch.tsx';

interface FindingsProps {
  readonly findings: readonly Finding[];
  readonly say: Sentences;
  /** Whether all failures have been played, so that the order is final. */
  readonly isFinal: boolean;
}

/** The first finding is spelt out, and the others open. */
export function Findings({ findings: [first, ...others], say, isFinal }: FindingsProps): ReactNode {
  if (first === undefined) return null;
  return (
    <div className={styles.findings}>
      <h3>{isFinal ? PAGE.first : PAGE.soFar}</h3>
      <article>
        <h4>
          <Prose>{first.title}</Prose>
        </h4>
        <Body finding={first} say={say} />
      </article>
      {others.length > 0 && (
        <>
          <h3>{PAGE.next}</h3>
          <ol start={2}>
            {others.map((finding) => (
              <li key={finding.weakness}>
                <details>
                  <summary>
                    <Prose>{finding.title}</Prose> {finding.fix && <span className={styles.tested}>{PAGE.tested}</span>}
                  </summary>
                  <Body {...{ finding, say }} />
                </details>
              </li>
            ))}
          </ol>
        </>
      )}
    </div>
  );
}

function Body({ finding, say }: { readonly finding: Finding; readonly say: Sentences }): ReactNode {
  const { problem, result, rows, fix } = finding;
  return (
    <div className={styles.finding}>
      <p>
        <Prose>{problem.join(' ')}</Prose>
      </p>
      <p className={styles.result}>
        <Prose>{result}</Prose>
      </p>
      <div className={styles.links}>
        {rows[0] && <Watch row={rows[0]} say={say} label={PAGE.watchFailure} />}
        {fix && <Watch row={fix.row} say={say} label={PAGE.watchFixed} />}
        {fix && <CopyButton label={PAGE.copyPatch} text={patchOf(fix.changes)} file="patch.yaml" />}
      </div>
      {fix && (
        <details>
          <summary>{PAGE.showPatch}</summary>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard. */}
          <pre tabIndex={0}>{patchOf(fix.changes)}</pre>
        </details>
      )}
    </div>
  );
}
