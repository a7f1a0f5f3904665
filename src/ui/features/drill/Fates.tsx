import type { ReactNode } from 'react';
import { fatesOf, kindsOf } from '../../../export/drill/outcomes.ts';
import type { Sentences } from '../../../export/drill/sentences.ts';
import { MARKS, TEXT } from '../../../export/drill/words.ts';
import type { DrillReport } from '../../../model/drill.ts';
import styles from './Fates.module.css';
import { Prose } from './Prose.tsx';
import { PAGE } from './text.ts';
import { sectionOf } from './Verdict.tsx';
import { Watch } from './Watch.tsx';

/** What each kind of failure does to each workload. */
export function Fates({ report, say }: { readonly report: DrillReport; readonly say: Sentences }): ReactNode {
  const [kinds, fates] = [kindsOf(report.survey), fatesOf(report, say)];
  const topics = kinds.map((kind) => TEXT.verdict.topics[kind]);
  if (fates.length === 0) return null;
  return (
    <section id={sectionOf('node')} tabIndex={-1}>
      <h3>{TEXT.outcomes.heading}</h3>
      <table className={styles.fates}>
        <thead>
          <tr>
            <td>{PAGE.fatesHint}</td>
            {topics.map((topic) => (
              <th key={topic} scope="col">
                {topic}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {fates.map(({ workloads, names, about, outcomes }) => (
            <tr key={workloads[0]}>
              <th scope="row">
                <Prose>{names}</Prose> <small>{about}</small>
              </th>
              {outcomes.map(({ tone, text, row }, column) => (
                <td key={kinds[column]} data-tone={tone} data-topic={topics[column]}>
                  <span>
                    <span aria-hidden="true">{MARKS[tone]}</span>
                    {row ? <Watch {...{ row, say }} label={text} /> : text}
                  </span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
