import type { ReactNode } from 'react';
import styles from './Band.module.css';
import { Words } from './Words.tsx';

interface BandProps {
  readonly isInert?: boolean;
  readonly controls?: ReactNode;
  /** Whether it says what happens while no story is told. */
  readonly hasEvents?: boolean;
}

/** The sentence below a diagram, for a page that leads through the story with buttons of its own. */
export function Band({ isInert, controls, hasEvents }: BandProps): ReactNode {
  return (
    <div className={styles.container} inert={isInert}>
      <div className={styles.band}>
        <Words hasEvents={hasEvents} />
        <div className={styles.controls}>{controls}</div>
      </div>
    </div>
  );
}
