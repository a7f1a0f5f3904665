import { type CSSProperties, type ReactNode, useLayoutEffect } from 'react';
import { ToolBody } from '../../../features/dock/Pane.tsx';
import { TEXT } from '../../../features/dock/text.ts';
import { useSession } from '../../../session/context.ts';
import { rowsNow, useStrip, wantTerminal } from './strip.ts';
import styles from './TerminalStrip.module.css';

/** The terminal on the wall: a few lines below the headline. Longer output lies over the picture. */
export function TerminalStrip(): ReactNode {
  const session = useSession();
  const rows = useStrip(rowsNow);
  const want = (): void => wantTerminal(session);
  useLayoutEffect(() => wantTerminal(session), [session]);
  return (
    <div
      className={styles.strip}
      data-strip=""
      style={{ '--rows': rows } as CSSProperties}
      onInputCapture={want}
      onPointerDownCapture={want}
      onKeyDownCapture={({ key }) => key === 'ArrowUp' && want()}
    >
      <div className={styles.grown}>
        <section aria-label={TEXT.tools.terminal}>
          <ToolBody tool="terminal" />
        </section>
      </div>
    </div>
  );
}
