import { type ReactNode, useState } from 'react';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { StorageWarning } from '../../kit/failures/StorageWarning.tsx';
import { eraseEverything } from '../../kit/storage/erase.ts';
import { startAnew } from '../../kit/storage/erased.ts';
import { useSession } from '../../session/context.ts';
import { ClusterRow } from './ClusterRow.tsx';
import styles from './clusters.module.css';
import { TEXT } from './text.ts';
import { useClusters } from './use-clusters.ts';

/** All the clusters that this browser keeps. */
export default function ClustersDialog(): ReactNode {
  const { view } = useSession();
  const [clusters, refresh] = useClusters();
  const groups = [
    { title: TEXT.freePlay, members: clusters?.filter(({ lesson }) => lesson === undefined) ?? [] },
    { title: TEXT.lessons, members: clusters?.filter(({ lesson }) => lesson !== undefined) ?? [] },
  ].filter(({ members }) => members.length > 0);
  return (
    <Dialog title={TEXT.title} closeLabel={TEXT.close} onClose={() => view.setState({ dialog: null })}>
      {clusters?.length === 0 && <p className={styles.none}>{TEXT.none}</p>}
      {groups.map(({ title, members }) => (
        <section key={title} className={form.section}>
          {groups.length > 1 && <h3 className={styles.heading}>{title}</h3>}
          <ul className={form.list}>
            {members.map((cluster) => (
              <ClusterRow key={cluster.id} cluster={cluster} onChange={refresh} />
            ))}
          </ul>
        </section>
      ))}
      <Foot />
    </Dialog>
  );
}

function Foot(): ReactNode {
  const [step, setStep] = useState<'resting' | 'asking' | 'erasing' | 'failed'>('resting');
  const erase = async (): Promise<void> => {
    setStep('erasing');
    if (await eraseEverything()) startAnew();
    else setStep('failed');
  };
  const isAsking = step === 'asking' || step === 'erasing';
  return (
    <footer className={`${styles.foot} ${form.stays}`}>
      <p role={step === 'resting' ? undefined : 'alert'} className={step === 'resting' ? form.note : undefined}>
        {step === 'resting' && <StorageWarning work="run">{TEXT.where}</StorageWarning>}
        {isAsking && TEXT.eraseAsks}
        {step === 'failed' && TEXT.notDeleted}
      </p>
      {isAsking && (
        <Button look="danger" disabled={step === 'erasing'} onClick={() => void erase()}>
          {TEXT.eraseNow}
        </Button>
      )}
      <Button disabled={step === 'erasing'} onClick={() => setStep(isAsking ? 'resting' : 'asking')}>
        {isAsking ? TEXT.cancel : TEXT.erase}
      </Button>
    </footer>
  );
}
