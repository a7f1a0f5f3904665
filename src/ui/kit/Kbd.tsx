import type { ReactNode } from 'react';
import styles from './Kbd.module.css';

const NAMES: Record<string, string> = { ' ': 'Space', Escape: 'Esc', ArrowRight: '→', ArrowLeft: '←' };

const nameOf = (key: string): string => NAMES[key] ?? (key.length === 1 ? key.toUpperCase() : key);

/** A key as acts spell it, or several that are pressed together. */
export function Kbd({ value }: { readonly value: string }): ReactNode {
  return <kbd className={styles.key}>{value.split('+').map(nameOf).join('+')}</kbd>;
}
