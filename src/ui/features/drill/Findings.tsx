import type { ReactNode } from 'react';
import type { Survey } from '../../../model/drill/survey.ts';
import type { Finding } from '../../../own-app/report/findings.ts';
import { patchOf } from '../../../own-app/report/patch.ts';
import { TEXT } from '../../../own-app/report/words.ts';
import { paragraphOf } from '../../../words/writing.ts';
import { useSession } from '../../session/context.ts';
import { CopyButton } from './CopyButton.tsx';
import page from './Drill.module.css';
import styles from './Findings.module.css';
import { Prose, ProseList } from './Prose.tsx';
import { Axis, Strip, StripKey } from './Strip.tsx';
import { showOnMap } from './show-on-map.ts';
import { PAGE } from './text.ts';
import { Watch } from './Watch.tsx';

interface FindingsProps {
  readonly findings: readonly Finding[];
  readonly survey: Survey;
  /** Whether all failures have been played, so that the order is final. */
  readonly isFinal: boolean;
}

export function Findings({ findings, survey, isFinal }: FindingsProps): ReactNode {
  if (findings.length === 0) return null;
  const rows = findings.flatMap((one) => one.rows);
  return (
    <section className={styles.findings}>
      <h3>{isFinal ? TEXT.findings.heading : PAGE.soFar}</h3>
      <ol>
        {findings.map((finding) => (
          <Card key={finding.weakness} finding={finding} survey={survey} />
        ))}
      </ol>
      {rows.length > 0 && <StripKey rows={rows} />}
    </section>
  );
}

function Card({ finding, survey }: { readonly finding: Finding; readonly survey: Survey }): ReactNode {
  const {
    title,
    cost,
    why,
    advice,
    inChart = '',
    rows: [row],
    effect,
  } = finding;
  const session = useSession();
  const fix = effect?.fix;
  return (
    <li>
      <h4>
        <Prose>{title}</Prose>
      </h4>
      <details>
        <summary>
          <Prose>{cost}</Prose>
        </summary>
        <ProseList items={[paragraphOf(why), advice, effect?.text ?? '', inChart].filter(Boolean)} />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard. */}
        {fix && <pre tabIndex={0}>{patchOf(fix.changes)}</pre>}
      </details>
      <p>
        <button type="button" className={page.link} onClick={() => showOnMap(session, finding.workloads)}>
          {PAGE.showOnMap}
        </button>
      </p>
      {row && (
        <div className={styles.runs}>
          <Watch row={row} survey={survey} label={PAGE.watchFailure} />
          <Strip row={row} survey={survey} />
          {fix && (
            <>
              <Watch row={fix.row} survey={survey} label={PAGE.watchFixed} />
              <Strip row={fix.row} survey={survey} />
            </>
          )}
          <Axis />
        </div>
      )}
      {fix && (
        <p>
          <span className={page.good}>{effect.measure}</span>{' '}
          <CopyButton label={PAGE.copyPatch} text={patchOf(fix.changes)} file="patch.yaml" />
        </p>
      )}
    </li>
  );
}
