import { lazy, type ReactNode, useMemo, useState } from 'react';
import { type CallEdits, withEdit } from '../../../model/apps/edit-calls.ts';
import { type Annotations, annotating } from '../../../model/protocol/annotating.ts';
import { Dialog } from '../../kit/Dialog.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import styles from './Calls.module.css';
import { TEXT } from './text.ts';

const DiagramEditor = lazy(() => import('./DiagramEditor.tsx'));

/** The diagram follows each edit, and the cluster does when the dialog closes. */
export default function CallsDialog(): ReactNode {
  const session = useSession();
  const [steps, setSteps] = useState<readonly (readonly [key: string, Annotations])[]>([]);
  const edits = useMemo(() => steps.reduce<CallEdits>((all, step) => withEdit(all, ...step), {}), [steps]);
  const close = (): void => {
    for (const [key, annotations] of Object.entries(edits)) void attempt(session, annotating(key, annotations));
    session.view.setState({ dialog: null });
  };
  return (
    <Dialog title={TEXT.diagram} closeLabel={TEXT.close} className={styles.dialog} onClose={close}>
      <Boundary
        fallback={
          <p role="status" className={styles.loading}>
            {TEXT.loading}
          </p>
        }
      >
        <DiagramEditor
          edits={edits}
          onAnnotate={(...step) => setSteps([...steps, step])}
          onUndo={() => setSteps(steps.slice(0, -1))}
          onDone={close}
        />
      </Boundary>
    </Dialog>
  );
}
