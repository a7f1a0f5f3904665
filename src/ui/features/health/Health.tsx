import { lazy, type ReactNode, useEffect, useRef, useState } from 'react';
import type { HealthLine } from '../../../model/cluster.ts';
import { newsOf, stillTrue } from '../../../scene/health/summary.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useHealth, useMirror } from '../../session/selectors.ts';

let LoadedPanel: (() => ReactNode) | undefined;

const Status = lazy(async () => {
  const code = await import('./Status.tsx');
  LoadedPanel = code.HealthPanel;
  return code;
});

/** Its code has come with the button that opens it. `lazy` would suspend all the same, and React would then wait 300 ms. */
export const OpenHealth = (): ReactNode => LoadedPanel && <LoadedPanel />;

/** How the cluster and its apps are, in a few words. The recorded first frame lacks the words for that. */
export function Health(): ReactNode {
  const lines = useHealth();
  const isRunning = useMirror('place', (mirror) => mirror.run > 0);
  if (lines.length === 0) return null;
  return (
    <>
      <Boundary isFloating>{isRunning && <Status />}</Boundary>
      <News lines={lines} />
    </>
  );
}

/** Tells changes to those who do not see the button. After a jump in time or to another run, the old news is withdrawn. */
function News({ lines }: { readonly lines: readonly HealthLine[] }) {
  const epoch = useMirror('frame', (mirror) => mirror.epoch);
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
