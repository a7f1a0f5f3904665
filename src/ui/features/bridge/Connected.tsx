import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { view } from '../../session/view.ts';
import styles from './bridge.module.css';
import { bridge } from './link.ts';
import { TEXT } from './text.ts';

/** Says which real programs talk to the cluster just now; nothing while none does. */
export function Connected() {
  const isTaken = useStore(bridge, ({ state }) => state === 'taken');
  const present = useStore(bridge, (state) => state.present);
  if (!isTaken && present.length === 0) return null;
  const label = isTaken ? TEXT.elsewhere : TEXT.connected(present);
  return (
    <Button look="word" label={label} onClick={() => view.setState({ dialog: 'bridge' })}>
      <span className={styles.lamp} data-on={!isTaken} />
      <span className={styles.names}>{label}</span>
    </Button>
  );
}
