import { useEffect, useRef, useState } from 'react';
import type { HealthLine } from '../../../model/cluster.ts';
import { healthTitle, say } from '../../../words/index.ts';
import { Icon, type IconName } from '../../kit/icons.tsx';
import { Explained, Label } from '../../kit/terms/Term.tsx';
import { durationText } from '../../kit/time.ts';
import { useSession } from '../../session/context.ts';
import { useHealth, useNow } from '../../session/selectors.ts';
import styles from './Health.module.css';
import { HealthButton, type Tone } from './HealthButton.tsx';
import { newsOf, summaryOf } from './summary.ts';
import { TEXT } from './text.ts';

const ICONS: Readonly<Record<HealthLine['state'], IconName>> = {
  works: 'check',
  degraded: 'warning',
  stopped: 'cross',
};

const TONES: Readonly<Record<HealthLine['state'], Tone>> = { works: 'good', degraded: 'warn', stopped: 'bad' };

/** Whether Kubernetes itself works, and what of it does not. Quiet while all is well. */
export function Health() {
  const lines = useHealth();
  if (lines.length === 0) return null;
  const { state, text } = summaryOf(lines);
  return (
    <>
      <HealthButton tone={TONES[state]} text={text} title={TEXT.title}>
        {() => (
          <>
            <Lines lines={lines} />
            <p className={styles.note}>{TEXT.note}</p>
          </>
        )}
      </HealthButton>
      <News lines={lines} />
    </>
  );
}

function Lines({ lines }: { readonly lines: readonly HealthLine[] }) {
  const now = useNow(1000);
  return (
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
          </span>
        </li>
      ))}
    </ul>
  );
}

/** Tells changes to those who do not see the button. Another run is no change. */
function News({ lines }: { readonly lines: readonly HealthLine[] }) {
  const { mirror } = useSession();
  const [news, setNews] = useState('');
  const told = useRef({ lines, epoch: mirror.epoch });
  useEffect(() => {
    const { lines: before, epoch } = told.current;
    told.current = { lines, epoch: mirror.epoch };
    const text = epoch === mirror.epoch ? newsOf(before, lines) : '';
    if (text !== '') setNews(text);
  }, [mirror, lines]);
  return (
    <p className="visually-hidden" aria-live="polite">
      {news}
    </p>
  );
}
