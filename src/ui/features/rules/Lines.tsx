import type { ReactNode } from 'react';
import type { RuleCounts } from '../../../model/cluster.ts';
import styles from './Rules.module.css';

/** The lines that have the text in them. */
export const found = (lines: readonly string[], find: string): readonly string[] =>
  lines.filter((line) => line.toLowerCase().includes(find.trim().toLowerCase()));

interface LinesProps {
  readonly lines: readonly string[];
  /** With them each line has its counter in front. */
  readonly counts?: RuleCounts;
}

/** Rules as text. */
export function Lines({ lines, counts }: LinesProps): ReactNode {
  const width = lines.reduce((most, line) => Math.max(most, String(counts?.[line] ?? 0).length), 0);
  const counted = (line: string): string => `${String(counts?.[line] ?? '').padStart(width)}  ${line}`;
  return <pre className={styles.text}>{(counts ? lines.map(counted) : lines).join('\n')}</pre>;
}
