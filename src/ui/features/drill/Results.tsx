import type { ReactNode } from 'react';
import { harmfulIn, type Result } from '../../../export/drill/tally.ts';
import { PAGE } from './text.ts';
import styles from './Verdict.module.css';

/** A dot for each failure of one kind, and how many of them do harm. That is counted only once all have been played. */
export function Results({ results }: { readonly results: readonly Result[] }): ReactNode {
  const [all, left] = [results.length, results.filter((one) => one === 'unplayed').length];
  const count = harmfulIn(results);
  if (all < 2) return null;
  return (
    <small className={styles.results}>
      <span aria-hidden="true">
        {results.map((result, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a dot is only its place in the row.
          <i key={index} data-result={result} />
        ))}
      </span>
      {left > 0
        ? PAGE.played({ done: all - left, all })
        : count === 0 && results.includes('unknown')
          ? PAGE.unseen(all)
          : PAGE.harmful({ count, all })}
    </small>
  );
}
