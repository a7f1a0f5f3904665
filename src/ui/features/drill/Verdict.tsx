import type { ReactNode } from 'react';
import { networkOf } from '../../../export/drill/network.ts';
import { permissionsOf } from '../../../export/drill/permissions.ts';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { resultsOf } from '../../../export/drill/tally.ts';
import { type Topic, verdictOf } from '../../../export/drill/verdict.ts';
import { type Answer, MARKS, TEXT } from '../../../export/drill/words.ts';
import type { DrillReport } from '../../../model/drill.ts';
import { FAILURE_KINDS, type FailureKind } from '../../../model/drill-survey.ts';
import { useSession } from '../../session/context.ts';
import { openPicture } from '../pictures/open.ts';
import page from './Drill.module.css';
import { Prose } from './Prose.tsx';
import { Results } from './Results.tsx';
import { Shares } from './Shares.tsx';
import { Axis, Strip, StripKey } from './Strip.tsx';
import { PAGE } from './text.ts';
import styles from './Verdict.module.css';
import { Watch } from './Watch.tsx';

/** The id of the part of the page that says more. */
export const sectionOf = (topic: string): string =>
  `drill-${/network|permissions/.test(topic) ? topic : topic === 'fit' ? 'settings' : 'workloads'}`;

export const SECTIONS = { network: networkOf, permissions: permissionsOf };

/** A second sentence is shown if both fit in about two lines, or if it says what was not checked. */
const MOST_CHARACTERS = 190;

function Words({ answer }: { readonly answer: Answer }): ReactNode {
  const { tone, gist, basis, lead, rest, essential = 0, caveat } = answer;
  const main = [...new Set([...(gist ? [basis ?? `${lead}.`] : []), ...rest.slice(0, essential)])];
  const lines = [...main, ...(basis ? [`${lead}.`] : []), ...rest.slice(essential)];
  const isSecondEssential = main.length > 1;
  const shown =
    isSecondEssential && (tone === 'unknown' || lines.slice(0, 2).join(' ').length <= MOST_CHARACTERS) ? 2 : 1;
  const isShown = (line: string, at: number): boolean => at < shown || line === caveat;
  const folded = lines.filter((line, at) => !isShown(line, at));
  const head = (
    <>
      <b className={styles.gist}>
        <Prose>{gist ?? lead}</Prose>
      </b>
      <Prose>{lines.filter(isShown).join(' ')}</Prose>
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

interface VerdictProps {
  readonly report: DrillReport;
  readonly say: Sentences;
}

type Question = Answer & { readonly topic: Topic };

const isFailure = (topic: string): topic is FailureKind => FAILURE_KINDS.includes(topic as FailureKind);

/** The failures, which the headline counts, and then the answers that need no failure. */
export function Verdict({ footnote, ...props }: VerdictProps & { readonly footnote: ReactNode }): ReactNode {
  const answers: Question[] = verdictOf(props.report, props.say);
  const ofFailures = answers.filter(({ topic }) => isFailure(topic));
  const others = answers.filter(({ topic }) => !isFailure(topic));
  const listOf = (some: readonly Question[]): ReactNode => (
    <dl>
      {some.map((answer) => (
        <Row key={answer.topic} answer={answer} {...props} />
      ))}
    </dl>
  );
  return (
    <div className={styles.verdict}>
      {props.report.survey.failures.length > 0 && (
        <>
          <div className={styles.scale}>
            <Axis />
            <StripKey rows={props.report.rows} />
          </div>
          {listOf(ofFailures)}
          {footnote}
          <h3>{PAGE.checks}</h3>
        </>
      )}
      {listOf(others)}
    </div>
  );
}

/** A small chart, the answer in a few words, and its main reason. An answer with unplayed failures has no colour yet. */
function Row({ answer, report, say }: VerdictProps & { readonly answer: Question }): ReactNode {
  const session = useSession();
  const [{ survey, rows }, { topic, gist, lead, shownBy }] = [report, answer];
  const results = isFailure(topic) ? resultsOf(report, topic) : [];
  const tone = results.includes('unplayed') ? 'pending' : answer.tone;
  const worst = rows.find(({ failure }) => failure === shownBy);
  const picture = topic === 'network' || topic === 'permissions' ? SECTIONS[topic](report, say) : undefined;
  const partial = worst && { ...answer, gist: PAGE.partial(gist ?? TEXT.gist.noHarm), lead, essential: 0 };
  return (
    <div data-tone={tone}>
      <dt>
        <span className={styles.mark} role="img" aria-label={PAGE.tones[tone]} title={PAGE.tones[tone]}>
          {tone === 'pending' ? '…' : MARKS[tone]}
        </span>
        <button type="button" onClick={() => document.getElementById(sectionOf(topic))?.focus()}>
          {TEXT.verdict.topics[topic]}
        </button>
        <Results results={results} />
      </dt>
      <dd className={styles.chart}>
        {worst && <Strip row={worst} survey={survey} isUnderstated={say.isUnderstated(worst)} />}
        {worst && (
          <span className={styles.axis}>
            <Axis />
          </span>
        )}
        {topic === 'fit' && <Shares tone={answer.tone} {...{ gist, survey }} />}
      </dd>
      <dd>
        <Words answer={(tone === 'pending' && partial) || answer} />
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
}
