import type { ReactNode } from 'react';
import styles from './Band.module.css';
import { Words } from './Words.tsx';

interface BandProps {
  readonly isInert?: boolean;
  readonly controls?: ReactNode;
  /** What it says while no story is told. */
  readonly children?: ReactNode;
}

/** The sentence below a diagram, for a page that leads through the story with buttons of its own. */
export function Band({ isInert, controls, children }: BandProps): ReactNode {
  return (
    <div className={styles.container} inert={isInert}>
      <div className={styles.band}>
        <Words>{children}</Words>
        <div className={styles.controls}>{controls}</div>
      </div>
    </div>
  );
}
