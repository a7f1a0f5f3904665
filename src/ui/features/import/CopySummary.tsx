import type { ReactNode } from 'react';
import { type CopyNote, type CopyPlan, isGapInCopy, topicOf } from '../../../model/dump/copy.ts';
import { COPY_TEXT, noteOf, summaryOf } from '../../../own-app/wording/copy-text.ts';
import { Icon } from '../../kit/icons.tsx';
import styles from './Import.module.css';

/** What the copy of a real cluster will have, and what its dump lacks. */
export function CopySummary({ copy }: { readonly copy: CopyPlan }): ReactNode {
  const hasGap = copy.notes.some(isGapInCopy);
  const about = (topic: ReturnType<typeof topicOf>): string[] =>
    copy.notes.filter((note: CopyNote) => topicOf(note) === topic).map(noteOf);
  return (
    <>
      <p role="status" className={styles.verdict} data-tone={hasGap ? 'warn' : 'good'}>
        <Icon name={hasGap ? 'warning' : 'check'} size={16} />
        {summaryOf(copy)}
      </p>
      <Sentences title={COPY_TEXT.topics.trouble} sentences={about('trouble')} />
      <Sentences title={COPY_TEXT.topics.lacking} sentences={about('lacking')} />
      <Sentences title={COPY_TEXT.topics.replaced} sentences={[COPY_TEXT.programs, ...about('replaced')]} />
    </>
  );
}

export function Sentences({
  title,
  sentences,
}: {
  readonly title: string;
  readonly sentences: readonly string[];
}): ReactNode {
  if (sentences.length === 0) return null;
  return (
    <section className={styles.more}>
      <h3>{title}</h3>
      <ul className={styles.sentences}>
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </section>
  );
}
