import type { ReactNode } from 'react';
import styles from './Steps.module.css';
import { TEXT } from './text.ts';

export function MainSteps(): ReactNode {
  return <p className={styles.none}>{TEXT.none}</p>;
}
