import { type ReactNode, useState } from 'react';
import { Button } from '../../kit/Button.tsx';
import form from '../../kit/Form.module.css';
import { useSession } from '../../session/context.ts';
import { deleteCluster, type Listed, readCluster } from '../runs/clusters.ts';
import { keeperOf } from '../runs/keep.ts';
import { openListed } from '../runs/open-stored.ts';
import { downloadRun, saveRun } from '../runs/runs.ts';
import type { StoredCluster } from '../runs/stored-cluster.ts';
import styles from './clusters.module.css';
import { factsOf, nameOf, whenOf } from './describe.ts';
import { TEXT } from './text.ts';

interface ClusterRowProps {
  readonly cluster: Listed;
  onChange(): void;
}

export function ClusterRow({ cluster, onChange }: ClusterRowProps): ReactNode {
  const session = useSession();
  const [isAsking, setAsking] = useState(false);
  const [problem, setProblem] = useState<string>();
  const isShown = keeperOf(session).shownId === cluster.id;
  const name = nameOf(cluster);
  const withCluster = async (use: (stored: StoredCluster) => unknown): Promise<void> => {
    const stored = await readCluster(cluster.id);
    if (stored === undefined) setProblem(TEXT.gone);
    else await use(stored);
  };
  const open = (): Promise<void> =>
    withCluster(() => {
      session.view.setState({ dialog: null });
      return openListed(session, cluster);
    });
  const download = (): Promise<void> =>
    isShown ? saveRun(session) : withCluster(({ moment }) => downloadRun(session, moment));
  const remove = (): Promise<void> => deleteCluster(cluster.id).then(onChange, () => setProblem(TEXT.notDeleted));
  return (
    <li className={styles.row} aria-current={isShown || undefined}>
      <div className={styles.about}>
        <b>{name}</b>
        <span className={styles.facts}>
          {[whenOf(cluster), ...factsOf(cluster)].map((fact) => (
            <span key={fact}>{fact}</span>
          ))}
        </span>
        {problem && (
          <span role="alert" className={form.error}>
            {problem}
          </span>
        )}
      </div>
      <div className={styles.acts}>
        {isAsking && (
          <Button small look="danger" onClick={() => void remove()}>
            {TEXT.delete}
          </Button>
        )}
        {isShown && <span className={styles.shown}>{TEXT.isShown}</span>}
        {!isShown && !isAsking && (
          <Button small aria-label={TEXT.openNamed(name)} onClick={() => void open()}>
            {TEXT.open}
          </Button>
        )}
        {!isAsking && (
          <Button small look="plain" icon="save" label={TEXT.download(name)} onClick={() => void download()} />
        )}
        <Button
          small
          look="plain"
          icon={isAsking ? 'close' : 'trash'}
          label={isAsking ? TEXT.cancel : TEXT.deleteNamed(name)}
          disabled={isShown}
          onClick={() => setAsking(!isAsking)}
        />
      </div>
    </li>
  );
}
