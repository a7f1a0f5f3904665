import type { ReactNode } from 'react';
import type { DrillReport } from '../../../model/drill/protocol.ts';
import { groupsOf } from '../../../own-app/report/groups.ts';
import type { Namer } from '../../../own-app/report/names.ts';
import { type Verdict, verdictOf } from '../../../own-app/report/verdict.ts';
import { MARKS, TEXT } from '../../../own-app/report/words.ts';
import { withStop } from '../../../words/writing.ts';
import styles from './Answers.module.css';
import { Prose, ProseList } from './Prose.tsx';
import { PAGE } from './text.ts';
import { Watch } from './Watch.tsx';

interface AnswersProps {
  readonly report: DrillReport;
  readonly say: Namer;
}

/** One line for each kind of failure, and then the answers that need no failure. */
export function Answers({ report, say }: AnswersProps): ReactNode {
  return groupsOf(verdictOf(report, say), ({ source }) => source).map((same) => (
    <section key={same[0].source} className={styles.answers}>
      <h3>{TEXT.sources[same[0].source]}</h3>
      <dl>
        {same.map((answer) => (
          <Line key={answer.topic} answer={answer} report={report} />
        ))}
      </dl>
    </section>
  ));
}

/** An answer with unplayed failures has no colour yet. */
function Line({
  answer,
  report: { survey, rows },
}: {
  readonly answer: Verdict;
  readonly report: DrillReport;
}): ReactNode {
  const { topic, lead, rest, shownBy } = answer;
  const played = rows.filter(({ failure }) => failure.kind === topic);
  const tone = played.length < survey.failures.filter(({ kind }) => kind === topic).length ? 'pending' : answer.tone;
  const worst = played.find(({ failure }) => failure === shownBy);
  const sentence = <Prose>{withStop(tone === 'pending' && worst ? PAGE.partial(lead) : lead)}</Prose>;
  return (
    <div data-tone={tone}>
      <dt>
        <span className={styles.mark} role="img" aria-label={PAGE.tones[tone]} title={PAGE.tones[tone]}>
          {tone === 'pending' ? '…' : MARKS[tone]}
        </span>
        {TEXT.verdict.topics[topic]}
      </dt>
      <dd>
        {rest.length === 0 ? (
          sentence
        ) : (
          <details>
            <summary>{sentence}</summary>
            <ProseList items={rest} />
          </details>
        )}
      </dd>
      {worst && (
        <dd>
          <Watch row={worst} survey={survey} label={PAGE.watch} />
        </dd>
      )}
    </div>
  );
}
