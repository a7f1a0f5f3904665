import type { ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { useView } from '../../session/selectors.ts';
import { chooseTool } from './choose.ts';
import styles from './Dock.module.css';
import { TEXT } from './text.ts';
import { ICONS } from './tools.ts';

/** The way back to a dock that was closed. */
export function OpenDock(): ReactNode {
  const session = useSession();
  const isOpen = useView(({ dock }) => dock.isOpen);
  if (isOpen) return null;
  return (
    <Button
      look="plain"
      icon={ICONS.terminal}
      className={styles.open}
      data-dock-anchor=""
      onClick={() => chooseTool(session, 'terminal')}
    >
      {TEXT.tools.terminal}
    </Button>
  );
}
