import type { ReactNode } from 'react';
import type { Trial } from '../../../../model/lessons/calls.ts';
import type { Control } from '../../../../model/lessons/lesson.ts';
import styles from './figures.module.css';

/** A figure draws a trial, and decides nothing. */
export interface FigureProps {
  readonly control: Control;
  readonly value: number;
  readonly trial: Trial;
}

export const percent = (part: number, whole: number): string => `${(100 * part) / whole}%`;

interface RowProps {
  readonly name?: string;
  readonly note?: ReactNode;
  readonly result?: ReactNode;
  readonly children: ReactNode;
}

/** All rows share one left edge and one scale, with a name before it and a result behind. */
export function Row({ name, note, result, children }: RowProps) {
  return (
    <div className={styles.row}>
      <p className={styles.name}>
        <b>{name}</b> {note}
      </p>
      <div className={styles.middle}>{children}</div>
      <p className={styles.result}>{result}</p>
    </div>
  );
}
