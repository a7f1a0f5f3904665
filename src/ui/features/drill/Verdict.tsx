import type { ReactNode } from 'react';
import { networkOf, permissionsOf, type Section } from '../../../export/drill/exposure.ts';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { type Topic, verdictOf } from '../../../export/drill/verdict.ts';
import { type Answer, MARKS, TEXT } from '../../../export/drill/words.ts';
import type { DrillReport } from '../../../model/drill.ts';
import { useSession } from '../../session/context.ts';
import { openPicture } from '../pictures/open.ts';
import page from './Drill.module.css';
import { Prose } from './Prose.tsx';
import { Shares } from './Shares.tsx';
import { Axis, Strip, StripKey } from './Strip.tsx';
import { PAGE } from './text.ts';
import styles from './Verdict.module.css';
import { Watch } from './Watch.tsx';

/** The id of the part of the page that says more. */
export const sectionOf = (topic: Topic): string =>
  `drill-${/network|permissions/.test(topic) ? topic : topic === 'fit' ? 'settings' : 'workloads'}`;

/** A second sentence is shown if both fit in about two lines, or if it says what was not checked. */
const MOST_CHARACTERS = 190;

function Words({ answer }: { readonly answer: Answer }): ReactNode {
  const { tone, gist, basis, lead, rest, essential = 0 } = answer;
  const main = [...new Set([...(gist ? [basis ?? `${lead}.`] : []), ...rest.slice(0, essential)])];
  const lines = [...main, ...(basis ? [`${lead}.`] : []), ...rest.slice(essential)];
  const isSecondEssential = main.length > 1;
  const shown =
    isSecondEssential && (tone === 'unknown' || lines.slice(0, 2).join(' ').length <= MOST_CHARACTERS) ? 2 : 1;
  const folded = lines.slice(shown);
  const head = (
    <>
      <b className={styles.gist}>
        <Prose>{gist ?? lead}</Prose>
      </b>
      <Prose>{lines.slice(0, shown).join(' ')}</Prose>
    </>
  );
  if (folded.length === 0) return head;
  return (
    <details>
      <summary>
        {head} <span className={styles.more}>{TEXT.details}</span>
      </summary>
      <ul>
        {folded.map((one) => (
          <li key={one}>
            <Prose>{one}</Prose>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** One row for each question: a small chart, the answer in a few words, and its main reason. */
export function Verdict({ report, say }: { readonly report: DrillReport; readonly say: Sentences }): ReactNode {
  const session = useSession();
  const { survey, rows } = report;
  const pictures: Partial<Record<Topic, Section>> = {
    network: networkOf(report, say),
    permissions: permissionsOf(report, say),
  };
  return (
    <div className={styles.verdict}>
      <StripKey />
      <dl>
        {verdictOf(report, say).map(({ topic, ...answer }) => {
          const [{ tone }, picture] = [answer, pictures[topic]];
          const worst = rows.find(({ failure }) => failure === answer.shownBy);
          return (
            <div key={topic} data-tone={tone}>
              <dt>
                <span className={styles.mark} role="img" aria-label={PAGE.tones[tone]} title={PAGE.tones[tone]}>
                  {MARKS[tone]}
                </span>
                <button type="button" onClick={() => document.getElementById(sectionOf(topic))?.focus()}>
                  {TEXT.verdict.topics[topic]}
                </button>
              </dt>
              <dd className={styles.chart}>
                {worst && <Strip row={worst} survey={survey} />}
                {worst && <Axis />}
                <Shares {...{ topic, tone, report }} gist={answer.gist} />
              </dd>
              <dd>
                <Words answer={answer} />
              </dd>
              <dd className={styles.action}>
                {worst && <Watch row={worst} say={say} label={PAGE.watch} />}
                {picture && (
                  <button
                    type="button"
                    className={page.link}
                    title={picture.title}
                    onClick={() => openPicture(session, picture.view)}
                  >
                    {PAGE.picture}
                  </button>
                )}
              </dd>
            </div>
          );
        })}
      </dl>
    </div>
  );
}
