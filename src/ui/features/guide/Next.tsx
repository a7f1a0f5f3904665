import { createCluster } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { useMirror } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { selectObject } from '../../session/view.ts';
import { runAction } from '../actions/actions.ts';
import { openText } from '../editor/files.ts';
import { EXAMPLES } from '../examples/index.ts';
import styles from './Guide.module.css';
import { TEXT } from './text.ts';

const SHOWN = ['rolling-update', 'liveness-exec', 'too-big', 'quota'];

interface Way {
  readonly title: string;
  readonly why: string;
  go(): void;
}

/** What can be done after the first visit. */
export function Next() {
  const session = useSession();
  const node = useMirror('any-machine', () =>
    session.mirror.machineNames().find((name) => !session.mirror.machine(name)?.powered),
  );
  const ways: readonly Way[] = [
    ...(node !== undefined
      ? [{ title: TEXT.powerBack(node), why: TEXT.powerBackWhy, go: () => switchOn(session, node) }]
      : []),
    { title: TEXT.breakMore, why: TEXT.breakMoreWhy, go: () => runAction(session, 'break') },
    ...EXAMPLES.filter(({ id }) => SHOWN.includes(id)).map(({ title, description, steps }) => ({
      title,
      why: description,
      go: () => openText(session, steps[0]?.text ?? '', title),
    })),
    { title: TEXT.again, why: TEXT.againWhy, go: () => void again(session) },
  ];
  return (
    <section aria-label={TEXT.next}>
      <h4 className={styles.nextTitle}>{TEXT.next}</h4>
      <ul className={styles.next}>
        <li>
          <a className={styles.learn} href="learn/index.html">
            {TEXT.learn}
          </a>
        </li>
        {ways.map(({ title, why, go }) => (
          <li key={title}>
            <button type="button" className={styles.skip} title={why} onClick={go}>
              {title}
            </button>
          </li>
        ))}
      </ul>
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
