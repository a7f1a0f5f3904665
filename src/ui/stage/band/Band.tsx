import type { ReactNode } from 'react';
import styles from './Band.module.css';
import { Words, type WordsProps } from './Words.tsx';

interface BandProps extends Pick<WordsProps, 'AtRest' | 'hasEvents' | 'isScripted' | 'ignoresPicture' | 'isRead'> {
  readonly isInert?: boolean;
  readonly controls?: ReactNode;
}

/** The sentence below a diagram, for a page that leads through the story with buttons of its own. */
export function Band({ isInert, controls, isScripted = true, ...words }: BandProps): ReactNode {
  return (
    <div className={styles.container} inert={isInert}>
      <div className={styles.band}>
        <Words {...words} isScripted={isScripted} />
        <div className={styles.controls}>{controls}</div>
      </div>
    </div>
  );
}
