import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import styles from './bridge.module.css';
import { bridgeStore } from './link.ts';
import { TEXT } from './text.ts';

/** Says which real programs talk to the cluster just now; nothing while none does. */
export default function Connected() {
  const session = useSession();
  const present = useStore(bridgeStore(session), (state) => state.present);
  if (present.length === 0) return null;
  const label = TEXT.connected(present.length, present[0], present[1]);
  return (
    <Button look="word" label={label} onClick={() => session.view.setState({ dialog: 'bridge' })}>
      <span className={styles.lamp} data-on="true" />
      <span className={styles.names}>{label}</span>
    </Button>
  );
}
