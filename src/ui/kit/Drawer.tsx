import type { ReactNode } from 'react';
import { Button } from './Button.tsx';
import styles from './Drawer.module.css';

interface DrawerProps {
  readonly title: string;
  readonly closeLabel: string;
  /** It covers the diagram, and its button shows `closeLabel` as text. */
  readonly isFull?: boolean;
  onClose(): void;
  readonly children: ReactNode;
}

/** A panel that takes the lower part of a small screen. The diagram has the room above it, and stays in use. */
export function Drawer({ title, closeLabel, isFull, onClose, children }: DrawerProps) {
  return (
    <section className={isFull ? `${styles.sheet} ${styles.full}` : styles.sheet} aria-label={title}>
      <header className={styles.head}>
        <h2 className={styles.title}>{title}</h2>
        {isFull ? (
          <Button onClick={onClose}>{closeLabel}</Button>
        ) : (
          <Button look="plain" icon="close" label={closeLabel} onClick={onClose} />
        )}
      </header>
      <div className={styles.body}>{children}</div>
    </section>
  );
}
