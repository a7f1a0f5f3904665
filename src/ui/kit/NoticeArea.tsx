import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Button } from './Button.tsx';
import styles from './NoticeArea.module.css';
import { TEXT } from './notice-text.ts';

interface Fit {
  /** Some notice, or a part of one, is out of sight. */
  readonly hasMore: boolean;
  readonly isOpen: boolean;
}

/**
 * The notices' own place. It has the height of one, so they move nothing. The reader can unfold it, and a problem
 * that does not fit unfolds it by itself. It then takes a row of its own, and still covers nothing.
 */
export function NoticeArea({ children }: { readonly children: ReactNode }): ReactNode {
  const list = useRef<HTMLDivElement>(null);
  const [{ hasMore, isOpen }, setFit] = useState<Fit>({ hasMore: false, isOpen: false });
  useEffect(() => (list.current ? watchFit(list.current, setFit) : undefined), []);
  return (
    <div className={styles.area} data-open={isOpen || undefined}>
      <div ref={list} className={styles.list}>
        {children}
      </div>
      {(hasMore || isOpen) && (
        <Button
          look="plain"
          icon={isOpen ? 'chevronUp' : 'chevronDown'}
          label={TEXT.all}
          aria-expanded={isOpen}
          onClick={() => setFit({ hasMore, isOpen: !isOpen })}
        />
      )}
    </div>
  );
}

function watchFit(list: HTMLElement, setFit: (change: (fit: Fit) => Fit) => void): () => void {
  // Each problem unfolds the area once, so that the reader can fold it again.
  const unfolded = new WeakSet<Element>();
  const measure = (): void => {
    const notices = [...list.querySelectorAll<HTMLElement>('[data-notice]')];
    const isBelow = (notice: HTMLElement): boolean => notice.offsetTop >= list.clientHeight;
    const hidden = notices.filter((one) => isCut(one) || (isBelow(one) && one.dataset.notice !== 'remark'));
    const urgent = hidden.filter((one) => one.dataset.notice === 'problem' && !unfolded.has(one));
    for (const problem of urgent) unfolded.add(problem);
    setFit(({ isOpen }) => ({
      hasMore: hidden.length > 0,
      isOpen: notices.length > 0 && (isOpen || urgent.length > 0),
    }));
  };
  // Sizes are known when this observer calls back, so measuring them then forces no layout of the map.
  const sizes = new ResizeObserver(measure);
  const watch = (): void => {
    sizes.disconnect();
    sizes.observe(list);
  };
  const changes = new MutationObserver(watch);
  changes.observe(list, { subtree: true, childList: true, characterData: true });
  watch();
  return () => {
    changes.disconnect();
    sizes.disconnect();
  };
}

/** A line's letters may reach a little below its box. */
const SLACK_PX = 4;

function isCut(notice: HTMLElement): boolean {
  const text = notice.querySelector('[data-notice-text]');
  return text !== null && text.scrollHeight > text.clientHeight + SLACK_PX;
}
