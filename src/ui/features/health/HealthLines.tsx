import type { HealthLine } from '../../../model/cluster.ts';
import { TEXT } from '../../../scene/health/text.ts';
import { durationText } from '../../../words/duration.ts';
import { healthTitle, say } from '../../../words/index.ts';
import { Icon, type IconName } from '../../kit/icons.tsx';
import { Explained, Label } from '../../kit/terms/Term.tsx';
import { useNow } from '../../session/selectors.ts';
import { Questions } from '../pictures/Questions.tsx';
import { questionOfFunction } from '../pictures/questions-about.ts';
import styles from './Health.module.css';

const ICONS: Readonly<Record<HealthLine['state'], IconName>> = {
  works: 'check',
  degraded: 'warning',
  stopped: 'cross',
};

/** Each function of Kubernetes, and whether it works. */
export function HealthLines({ lines, close }: { readonly lines: readonly HealthLine[]; close(): void }) {
  const now = useNow(1000);
  return (
    <>
      <ul className={styles.list}>
        {lines.map(({ id, state, fact, lastAt }) => (
          <li key={id} className={styles.line}>
            <span className={`${styles.mark} ${styles[state]}`}>
              <Icon name={ICONS[state]} size={14} />
              <span className="visually-hidden">{TEXT.states[state]}</span>
            </span>
            <b className={styles.name}>
              <Label text={healthTitle(id)} />
            </b>
            <span>
              <Explained text={say(fact)} />{' '}
              {lastAt !== undefined && TEXT.last(durationText(Math.max(1000, now - lastAt)))}
              {state !== 'works' && <Questions questions={[questionOfFunction(id)]} onOpen={close} />}
            </span>
          </li>
        ))}
      </ul>
      <p className={styles.note}>{TEXT.note}</p>
    </>
  );
}
