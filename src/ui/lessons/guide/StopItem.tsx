import { type ReactNode, useEffect, useRef } from 'react';
import { Icon } from '../../kit/icons.tsx';
import styles from './Guide.module.css';
import { TEXT } from './text.ts';

interface StopItemProps {
  readonly name: string;
  /** How far it lies beyond the present one; below 0 it is done. */
  readonly ahead: number;
  /** It gets no tick, even once it has been passed. */
  readonly isUnsolved?: boolean;
  /** What it shows while it is open. */
  readonly children: ReactNode;
  onPress(): void;
}

/** A stop in the column; when it becomes the present one it comes into view. */
export function StopItem({ name, ahead, isUnsolved, onPress, children }: StopItemProps) {
  const state = ahead < 0 && !isUnsolved ? 'done' : ahead === 0 ? 'now' : 'later';
  const item = useRef<HTMLLIElement>(null);
  const first = useRef(state);
  useEffect(() => {
    const element = item.current;
    if (state !== 'now' || element === null) return;
    // Its button comes later than its name, and the list above it may still grow. A page that opens stays at its top.
    let isOpening = first.current === state;
    const sizes = new ResizeObserver(() => {
      if (!isOpening) element.scrollIntoView({ block: 'nearest' });
      isOpening = false;
    });
    for (const stop of [element, element.previousElementSibling ?? element]) sizes.observe(stop);
    return () => sizes.disconnect();
  }, [state]);
  return (
    <li ref={item} className={styles.stop} data-state={state} aria-current={state === 'now' ? 'step' : undefined}>
      {state === 'done' ? <Icon name="check" /> : <i aria-hidden="true" />}
      <h3 className={styles.stopTitle}>
        <button type="button" aria-expanded={Boolean(children)} onClick={onPress}>
          {name}
          {!(ahead < 0 && isUnsolved) && <span className="visually-hidden"> ({TEXT[state]})</span>}
        </button>
      </h3>
      {children && <div className={styles.content}>{children}</div>}
    </li>
  );
}
