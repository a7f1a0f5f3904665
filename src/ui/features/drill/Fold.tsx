import type { ReactNode } from 'react';
import styles from './Drill.module.css';

/** A part of the report that stays closed until the reader asks for it. */
export function Fold({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <details className={styles.fold}>
      <summary>{title}</summary>
      {children}
    </details>
  );
}
