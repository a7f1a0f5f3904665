import type { ReactNode } from 'react';
import type { CommonMistake } from '../../../model/text/common-mistakes.ts';
import { Prose } from '../../kit/Prose.tsx';
import styles from './Coach.module.css';
import { TEXT } from './text.ts';

/** `composeFile` is certain, while kubectl's error for `compose` also fits a manifest that only lacks its `kind`. */
export type Advice = CommonMistake | 'composeFile';

/** A sentence about a command. */
export const CommandCoach = ({ text }: { readonly text: string }): ReactNode => (
  <p role="status" className={styles.coach}>
    <Prose text={text} />
  </p>
);

/** In free play, what a lesson would say about a common mistake. */
export function Coach({ advice }: { readonly advice: Advice | undefined }): ReactNode {
  if (advice === undefined) return null;
  return (
    <p role="status" className={styles.coach}>
      <Prose text={advice === 'composeFile' ? TEXT.composeFile : TEXT.mistakes[advice]} />{' '}
      {advice.startsWith('compose') && <a href="learn/first-manifest.html">{TEXT.composeLesson}</a>}
    </p>
  );
}
