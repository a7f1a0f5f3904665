import { lazy, useEffect, useRef, useState } from 'react';
import { newsOf, stillTrue, summaryOf } from '../../../health/summary.ts';
import { TEXT } from '../../../health/text.ts';
import type { HealthLine } from '../../../model/cluster.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { useHealth, useMirror } from '../../session/selectors.ts';
import { HealthButton, type Tone } from './HealthButton.tsx';

const HealthLines = lazy(() => import('./HealthLines.tsx').then(({ HealthLines }) => ({ default: HealthLines })));

const TONES: Readonly<Record<HealthLine['state'], Tone>> = { works: 'good', degraded: 'warn', stopped: 'bad' };

/** Whether Kubernetes itself works, and what of it does not. Quiet while all is well. */
export function Health() {
  const lines = useHealth();
  if (lines.length === 0) return null;
  const { state, text } = summaryOf(lines);
  return (
    <>
      <HealthButton tone={TONES[state]} text={text} title={TEXT.title}>
        {(close) => (
          <Boundary>
            <HealthLines lines={lines} close={close} />
          </Boundary>
        )}
      </HealthButton>
      <News lines={lines} />
    </>
  );
}

/** Tells changes to those who do not see the button. After a jump in time or to another run, the old news is withdrawn. */
function News({ lines }: { readonly lines: readonly HealthLine[] }) {
  const { mirror } = useSession();
  const epoch = useMirror('frame', () => mirror.epoch);
  const [news, setNews] = useState('');
  const told = useRef({ lines, epoch });
  useEffect(() => {
    const before = told.current;
    told.current = { lines, epoch };
    setNews(epoch === before.epoch ? (old) => newsOf(before.lines, lines) || stillTrue(old, lines) : '');
  }, [epoch, lines]);
  return (
    <p className="visually-hidden" aria-live="polite">
      {news}
    </p>
  );
}
