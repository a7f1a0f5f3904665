import { type ReactNode, useMemo, useState } from 'react';
import { annotating } from '../../../model/annotating.ts';
import { ENTRANCE } from '../../../model/app-map.ts';
import { ADDED_CALLS, HIDDEN_CALLS, listedIn } from '../../../model/calls.ts';
import { annotationsFor, type CallEdits, type Caller, callersIn, usersIn } from '../../../model/edit-calls.ts';
import { splitKey } from '../../../model/keys.ts';
import { storeOf } from '../../../model/object-store.ts';
import { Button } from '../../kit/Button.tsx';
import { Copyable } from '../../kit/Copyable.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import parts from '../../kit/Form.module.css';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { CallerRow } from './CallerRow.tsx';
import styles from './Calls.module.css';
import { TEXT } from './text.ts';

/** The calls of every workload. Nothing changes in the cluster until they are saved. */
export default function CallsDialog(): ReactNode {
  const session = useSession();
  const [edits, setEdits] = useState<CallEdits>({});
  const callers = useMemo(() => callersIn(storeOf(session.mirror), edits), [session, edits]);
  const users = useMemo(() => usersIn(storeOf(session.mirror), edits), [session, edits]);
  const close = (): void => session.view.setState({ dialog: null });
  const change = ({ key, workload }: Caller, target: string, isMade: boolean): void =>
    setEdits({ ...edits, [key]: annotationsFor(storeOf(session.mirror), workload, target, isMade) });
  const save = (): void => {
    for (const [key, annotations] of Object.entries(edits)) void attempt(session, annotating(key, annotations));
    close();
  };
  const ofUsers = session.mirror.keysOfKind('Service').flatMap((key) => {
    const answer = (edits[key] ?? session.mirror.object(key)?.metadata.annotations)?.[ENTRANCE];
    return answer ? [`# Service ${splitKey(key).name}`, `${ENTRANCE}: "${answer}"`] : [];
  });
  const ofCallers = callers.flatMap(({ workload }) => {
    const lines = [ADDED_CALLS, HIDDEN_CALLS].flatMap((name) =>
      listedIn(workload, name).length > 0 ? `${name}: ${listedIn(workload, name)}` : [],
    );
    return lines.length > 0 ? [`# ${workload.kind} ${workload.metadata.name}`, ...lines] : [];
  });
  const kept = [...ofUsers, ...ofCallers];
  const hasNamespaces = new Set(callers.map(({ workload }) => workload.metadata.namespace)).size > 1;
  return (
    <Dialog title={TEXT.title} closeLabel={TEXT.cancel} className={styles.dialog} onClose={close}>
      <div className={parts.form}>
        <p className={parts.note}>{TEXT.about}</p>
        <ul className={parts.list}>
          <CallerRow
            caller={users}
            home={hasNamespaces ? undefined : callers[0]?.workload.metadata.namespace}
            showsNamespace={false}
            onChange={(target, isMade) => setEdits({ ...edits, [target]: { [ENTRANCE]: String(isMade) } })}
          />
          {callers.map((caller) => (
            <CallerRow
              key={caller.key}
              caller={caller}
              showsNamespace={hasNamespaces}
              onChange={(target, isMade) => change(caller, target, isMade)}
            />
          ))}
        </ul>
        {kept.length > 0 && (
          <>
            <p>{TEXT.keep}</p>
            <Copyable text={kept.join('\n')} label={TEXT.copy} />
          </>
        )}
        <div className={`${parts.buttons} ${parts.stays}`}>
          <Button onClick={close}>{TEXT.cancel}</Button>
          <Button look="primary" disabled={Object.keys(edits).length === 0} onClick={save}>
            {TEXT.save}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
