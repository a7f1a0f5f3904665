import { createContext, type ReactNode, use, useLayoutEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import styles from './ToolHeader.module.css';

/** The free part of the header of the pane that a tool is in. It is null until that is mounted, and undefined without one. */
export const HeaderSlot = createContext<HTMLElement | null | undefined>(undefined);

interface ToolHeaderProps {
  /** The width in pixels below which they would be cramped. */
  readonly needs?: number;
  readonly children: ReactNode;
}

/** A tool's own controls. They share the header of its pane, or get a row of their own where that has no room. */
export function ToolHeader({ needs = 0, children }: ToolHeaderProps): ReactNode {
  const slot = use(HeaderSlot);
  const [isNarrow, setNarrow] = useState(false);
  useLayoutEffect(() => {
    if (!slot || needs === 0) return;
    const measure = (): void => setNarrow(slot.clientWidth < needs);
    const observer = new ResizeObserver(measure);
    observer.observe(slot);
    measure();
    return () => observer.disconnect();
  }, [slot, needs]);
  if (slot === undefined || isNarrow) return <ToolRow>{children}</ToolRow>;
  return slot && createPortal(children, slot);
}

export const ToolRow = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <div className={styles.row}>{children}</div>
);
