import { type ReactNode, useState } from 'react';
import { Button } from '../../kit/Button.tsx';
import { Notice } from '../../kit/Notice.tsx';
import { addressNow, continueInLearn, normalized, workToResume } from '../runs/kept.ts';
import styles from './clusters.module.css';
import { whenOf } from './describe.ts';
import { TEXT } from './text.ts';
import { useClusters } from './use-clusters.ts';

/** What is saved later is this page's own attempt, or is open in another tab. */
const OPENED_AT = Date.now();

/** In Learn, offers the exercise or exam that another tab has left at this address. A new attempt does not replace it. */
export function EarlierAttempt(): ReactNode {
  const [clusters] = useClusters();
  const [isClosed, setClosed] = useState(false);
  const address = addressNow();
  const own = workToResume()?.id;
  const last = clusters?.find(
    ({ id, page, savedAt }) => id !== own && savedAt < OPENED_AT && page !== undefined && normalized(page) === address,
  );
  if (isClosed || last?.page === undefined || !last.lesson?.isUnsolved) return null;
  const { id, page } = last;
  const acts = (
    <Button small onClick={() => continueInLearn(id, page)}>
      {TEXT.continue}
    </Button>
  );
  return (
    <div className={styles.floating}>
      <Notice icon="history" kind="offer" label={TEXT.title} acts={acts} onClose={() => setClosed(true)}>
        {TEXT.attempt(whenOf(last))}
      </Notice>
    </div>
  );
}
