import { type KeyboardEvent, type ReactNode, useId, useRef, useState } from 'react';
import { Icon, type IconName } from '../../kit/icons.tsx';
import { useOutside } from '../../kit/use-outside.ts';
import styles from './HealthButton.module.css';

/** How it is: said by icon and words, colour only repeats it. */
export type Tone = 'good' | 'plain' | 'warn' | 'bad';

const ICONS: Readonly<Record<Tone, IconName>> = {
  good: 'check',
  plain: 'clock',
  warn: 'warning',
  bad: 'warning',
};

interface HealthButtonProps {
  readonly tone: Tone;
  readonly text: string;
  /** Of what opens below it. */
  readonly title: string;
  /** Made when it is opened; `close` is for what leads elsewhere. */
  readonly children: (close: () => void) => ReactNode;
}

/** A few words in the top bar, and behind them all that there is to say. */
export function HealthButton({ tone, text, title, children }: HealthButtonProps) {
  const [isOpen, setOpen] = useState(false);
  const id = useId();
  const root = useRef<HTMLDivElement>(null);
  const close = (): void => setOpen(false);
  useOutside(root, isOpen, close);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !isOpen) return;
    event.stopPropagation();
    close();
    root.current?.querySelector('button')?.focus();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape is heard from everything inside.
    <div className={styles.root} ref={root} onKeyDown={onKeyDown}>
      <button
        type="button"
        className={`${styles.button} ${styles[tone]}`}
        aria-expanded={isOpen}
        aria-controls={isOpen ? id : undefined}
        title={`${title}: ${text}`}
        onClick={() => setOpen(!isOpen)}
      >
        <Icon name={ICONS[tone]} size={14} />
        <span className={styles.text}>{text}</span>
      </button>
      {isOpen && (
        <section id={id} className={styles.panel} aria-label={title}>
          {children(close)}
        </section>
      )}
    </div>
  );
}
