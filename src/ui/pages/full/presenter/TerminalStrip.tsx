import { type CSSProperties, type ReactNode, useLayoutEffect } from 'react';
import { DockControls } from '../../../features/dock/controls.tsx';
import { ToolBody } from '../../../features/dock/Pane.tsx';
import { TEXT } from '../../../features/dock/text.ts';
import { useSession } from '../../../session/context.ts';
import { useView } from '../../../session/selectors.ts';
import { MAXIMISED_ROWS, MOST_ROWS, rowsNow, useStrip, wantTerminal } from './strip.ts';
import styles from './TerminalStrip.module.css';

/** The terminal on the wall: a few lines below the headline. For longer output the picture gets smaller. */
export function TerminalStrip(): ReactNode {
  const session = useSession();
  const wanted = useStrip(rowsNow);
  const isMaximised = useView(({ dock }) => dock.maximised !== undefined);
  const rows = isMaximised ? MAXIMISED_ROWS : Math.min(wanted, MOST_ROWS);
  const want = (): void => wantTerminal(session);
  useLayoutEffect(() => wantTerminal(session), [session]);
  return (
    <div
      className={styles.strip}
      data-strip=""
      data-maximised={isMaximised || undefined}
      style={{ '--rows': rows } as CSSProperties}
      onInputCapture={want}
      onPointerDownCapture={want}
      onKeyDownCapture={({ key }) => key === 'ArrowUp' && want()}
    >
      <div className={styles.grown}>
        <section aria-label={TEXT.tools.terminal}>
          <ToolBody tool="terminal" />
          <div className={styles.controls} data-dark="" data-is-needed={isMaximised || wanted > rows}>
            <DockControls />
          </div>
        </section>
      </div>
    </div>
  );
}
