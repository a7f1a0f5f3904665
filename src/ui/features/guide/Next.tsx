import { cluster } from '../../session/cluster.ts';
import { mirror } from '../../session/mirror.ts';
import { playback } from '../../session/playback.ts';
import { useMirror } from '../../session/selectors.ts';
import { selectObject } from '../../session/view.ts';
import { runAct } from '../acts/acts.ts';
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
  const node = useMirror('any-machine', () => mirror.machineNames().find((name) => !mirror.machine(name)?.powered));
  const ways: readonly Way[] = [
    ...(node !== undefined ? [{ title: TEXT.powerBack(node), why: TEXT.powerBackWhy, go: () => switchOn(node) }] : []),
    { title: TEXT.breakMore, why: TEXT.breakMoreWhy, go: () => runAct('break') },
    ...EXAMPLES.filter(({ id }) => SHOWN.includes(id)).map(({ title, description, steps }) => ({
      title,
      why: description,
      go: () => openText(steps[0]?.text ?? '', title),
    })),
    { title: TEXT.again, why: TEXT.againWhy, go: () => void again() },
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

function switchOn(node: string): void {
  runAct('power-on', { type: 'object', key: `Node//${node}` });
  if (!playback.getState().playing) cluster().play();
  selectObject(`Node//${node}`);
}

async function again(): Promise<void> {
  const { options } = await cluster().query({ ask: 'run' });
  cluster().create(options, { playing: true, speed: 'story' });
}
