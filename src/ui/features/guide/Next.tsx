import type { ReactNode } from 'react';
import { createCluster } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { useMirror } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { selectObject, showTab } from '../../session/view.ts';
import { runAction } from '../actions/actions.ts';
import styles from './Guide.module.css';
import { TEXT } from './text.ts';

/** The first visit ends with three ways on: break something, learn, or bring your own app. */
export function Next(): ReactNode {
  const session = useSession();
  const node = useMirror('any-machine', () =>
    session.mirror.machineNames().find((name) => !session.mirror.machine(name)?.powered),
  );
  return (
    <section className={styles.next} aria-label={TEXT.next}>
      <h4 className={styles.nextTitle}>{TEXT.next}</h4>
      <button type="button" className={styles.way} onClick={() => runAction(session, 'break')}>
        <b>{TEXT.breakMore}</b> {TEXT.breakMoreWhy}
      </button>
      <a className={styles.way} href="learn/index.html">
        <b>{TEXT.learn}</b> {TEXT.learnWhy}
      </a>
      <button type="button" className={styles.way} onClick={() => showTab(session, 'yaml')}>
        <b>{TEXT.ownApp}</b> {TEXT.ownAppWhy}
      </button>
      {node !== undefined && (
        <button type="button" className={styles.skip} title={TEXT.powerBackWhy} onClick={() => switchOn(session, node)}>
          {TEXT.powerBack(node)}
        </button>
      )}
      <button type="button" className={styles.skip} title={TEXT.againWhy} onClick={() => void again(session)}>
        {TEXT.again}
      </button>
    </section>
  );
}

function switchOn(session: Session, node: string): void {
  runAction(session, 'power-on', { type: 'object', key: `Node//${node}` });
  if (!session.playback.getState().playing) session.source.play();
  selectObject(session, `Node//${node}`);
}

async function again(session: Session): Promise<void> {
  const { options } = await session.source.query({ ask: 'run' });
  createCluster(session, options, { playing: true, speed: 'story' });
}
