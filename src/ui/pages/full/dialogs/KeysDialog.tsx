import { ACTS } from '../../../features/acts/acts.ts';
import { Dialog } from '../../../kit/Dialog.tsx';
import { Kbd } from '../../../kit/Kbd.tsx';
import { useSession } from '../../../session/context.ts';
import type { Session } from '../../../session/session.ts';
import { TEXT } from '../text.ts';
import styles from './dialogs.module.css';

const close = (session: Session): void => session.view.setState({ dialog: null });

/** Every act that has a key. */
export function KeysDialog() {
  const session = useSession();
  return (
    <Dialog title={TEXT.keys} closeLabel={TEXT.close} onClose={() => close(session)}>
      <dl className={styles.keys}>
        {ACTS.filter((act) => act.keys !== undefined).map((act) => (
          <div key={act.id} className={styles.key}>
            <dt>{act.label}</dt>
            <dd>
              {act.keys?.map((value) => (
                <Kbd key={value} value={value} />
              ))}
            </dd>
          </div>
        ))}
        <div className={styles.key}>
          <dt>{TEXT.moveOnDiagram}</dt>
          <dd>
            <Kbd value="←" />
            <Kbd value="↑" />
            <Kbd value="↓" />
            <Kbd value="→" />
          </dd>
        </div>
      </dl>
    </Dialog>
  );
}
