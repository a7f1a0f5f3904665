import { createContext, type ReactNode, use } from 'react';
import { createPortal } from 'react-dom';
import styles from './ToolHeader.module.css';

/** The free part of the header of the pane that a tool is in. It is null until that is mounted, and undefined without one. */
export const HeaderSlot = createContext<HTMLElement | null | undefined>(undefined);

/** A tool's own controls. They share the header of its pane, or get a row of their own where that has no room. */
export function ToolHeader({ children }: { readonly children: ReactNode }): ReactNode {
  const slot = use(HeaderSlot);
  if (slot === undefined) return <div className={styles.row}>{children}</div>;
  return slot && createPortal(children, slot);
}
