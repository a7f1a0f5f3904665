import type { ReactNode } from 'react';
import english from '../../../languages/en/ways.json';
import { catalogue } from '../../../words/catalogue.ts';
import { TOUR } from '../../kit/first-visit.ts';
import { useSession } from '../../session/context.ts';
import { useMirror } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { selectObject, showTab } from '../../session/view.ts';
import { runAction } from '../actions/actions.ts';
import styles from './Guide.module.css';

const TEXT = catalogue('ways', english);

/** Where to go on from free play. */
export default function Ways(): ReactNode {
  const session = useSession();
  const node = useMirror('any-machine', () =>
    session.mirror.machineNames().find((name) => !session.mirror.machine(name)?.powered),
  );
  return (
    <section data-advanced className={styles.next} aria-label={TEXT.next}>
      {node !== undefined && (
        <button type="button" className={styles.way} onClick={() => switchOn(session, node)}>
          <b>{TEXT.powerBack(node)}</b>
        </button>
      )}
      <button type="button" className={styles.way} onClick={() => runAction(session, 'break')}>
        <b>{TEXT.breakMore}</b> {TEXT.breakMoreWhy}
      </button>
      <button type="button" className={styles.way} onClick={() => runAction(session, 'import')}>
        <b>{TEXT.repository}</b> {TEXT.repositoryWhy}
      </button>
      <button type="button" className={styles.way} onClick={() => showTab(session, 'yaml')}>
        <b>{TEXT.ownApp}</b> {TEXT.ownAppWhy}
      </button>
      <button type="button" className={styles.way} onClick={() => runAction(session, 'drill')}>
        <b>{TEXT.drill}</b> {TEXT.drillWhy}
      </button>
      <a className={styles.way} href="learn/index.html">
        <b>{TEXT.learn}</b> {TEXT.learnWhy}
      </a>
      <button type="button" className={styles.way} onClick={() => runAction(session, 'teach')}>
        <b>{TEXT.teach}</b> {TEXT.teachWhy}
      </button>
      <a className={styles.way} href={`index.html?${TOUR}`}>
        <b>{TEXT.tour}</b> {TEXT.tourWhy}
      </a>
    </section>
  );
}

function switchOn(session: Session, node: string): void {
  runAction(session, 'power-on', { type: 'object', key: `Node//${node}` });
  if (!session.playback.getState().playing) session.source.play();
  selectObject(session, `Node//${node}`);
}
