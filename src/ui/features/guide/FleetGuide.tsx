import type { ReactNode } from 'react';
import english from '../../../languages/en/fleet-guide.json';
import type { Container, Deployment } from '../../../model/api/generated/types.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { useMirror, useObject } from '../../session/selectors.ts';
import { runAction } from '../actions/actions.ts';
import { hide } from './FreePlayGuide.tsx';
import styles from './Guide.module.css';
import { Head } from './Step.tsx';
import { TEXT } from './text.ts';

const WORDS = catalogue('fleet-guide', english);

/** What to try in a large cluster. */
export function FleetGuide(): ReactNode {
  const session = useSession();
  const [container] = useObject<Deployment>('Deployment/default/web')?.spec.template.spec?.containers ?? [];
  const { mirror } = session;
  const hasZones = useMirror('machines', () => mirror.machineNames().some((name) => mirror.machine(name)?.zone));
  const rollOut = ({ name, image: old }: Container): void => {
    const image = old === 'nginx:1.28' ? 'nginx:1.27' : 'nginx:1.28';
    const patch = { spec: { template: { spec: { containers: [{ name, image }] } } } };
    const ref = { kind: 'Deployment', namespace: 'default', name: 'web' };
    void attempt(session, {
      act: 'patch',
      ref,
      type: 'strategic',
      patch,
      line: `kubectl set image deployment/web ${name}=${image}`,
    });
  };
  return (
    <>
      <Head title={WORDS.title} closeLabel={TEXT.close} onClose={() => hide(session)} />
      <section className={`${styles.steps} ${styles.next}`} aria-label={WORDS.title}>
        <p>{WORDS.tiles}</p>
        {hasZones && <p>{WORDS.zones}</p>}
        {container?.image?.startsWith('nginx:') && (
          <button type="button" className={styles.way} onClick={() => rollOut(container)}>
            <b>{WORDS.rollOut}</b> {WORDS.rollOutWhy}
          </button>
        )}
        <button type="button" className={styles.way} onClick={() => runAction(session, 'break')}>
          <b>{TEXT.breakMore}</b> {WORDS.breakWhy}
        </button>
        <a className={styles.way} href="learn/zone-outage.html">
          <b>{WORDS.zoneLesson}</b> {WORDS.zoneLessonWhy}
        </a>
        <a className={styles.way} href="learn/large-rollout.html">
          <b>{WORDS.rolloutLesson}</b> {WORDS.rolloutLessonWhy}
        </a>
      </section>
    </>
  );
}
