import { lazy, type ReactNode } from 'react';
import type { Apps } from '../../../health/apps/apps.ts';
import type { AppLine } from '../../../health/apps/line.ts';
import { summaryOf } from '../../../health/summary.ts';
import { sentence, TEXT } from '../../../health/text.ts';
import type { HealthLine } from '../../../model/cluster.ts';
import { say } from '../../../words/index.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { useFaults, useHealth, useMirror } from '../../session/selectors.ts';
import { useApps } from './Apps.tsx';
import { HealthButton, type Tone } from './HealthButton.tsx';

const AppLines = lazy(() => import('./AppLines.tsx'));
const HealthLines = lazy(() => import('./HealthLines.tsx').then(({ HealthLines }) => ({ default: HealthLines })));

const TONES: Readonly<Record<AppLine['state'] | HealthLine['state'], Tone>> = {
  works: 'good',
  blocked: 'plain',
  starts: 'plain',
  degraded: 'warn',
  waits: 'warn',
  stopped: 'bad',
  fails: 'bad',
};

const WORST_FIRST: readonly Tone[] = ['bad', 'warn', 'plain'];

interface Verdict {
  readonly tone: Tone;
  readonly text: string;
}

/** The worst that is true of the apps or of Kubernetes. Behind it is all that there is to say about both. */
export default function Status(): ReactNode {
  const { mirror } = useSession();
  const apps = useApps();
  const lines = useHealth();
  const faults = useFaults().length;
  // Ready pods do not prove that the users get through.
  const isUnproven = useMirror('users', () =>
    mirror.users.some(({ isAsking, isScript, served }) => isAsking && !isScript && served === undefined),
  );
  const { tone, text } = troubleOf(apps, lines) ?? withoutTrouble(faults, isUnproven);
  return (
    <HealthButton tone={tone} text={text} title={TEXT.title}>
      {(close) => (
        <Boundary>
          {apps.count + apps.lines.length > 0 && <h2>{TEXT.apps}</h2>}
          {apps.lines.length > 0 && <AppLines lines={apps.lines} close={close} />}
          {apps.lines.length === 0 && apps.count > 0 && <p>{TEXT.allApps}</p>}
          <h2>Kubernetes</h2>
          <HealthLines lines={lines} close={close} />
        </Boundary>
      )}
    </HealthButton>
  );
}

/** Of two troubles that are equally bad, the apps' is the one that users notice. */
function troubleOf({ lines: [app] }: Apps, lines: readonly HealthLine[]): Verdict | undefined {
  const cluster = summaryOf(lines);
  const verdicts = [
    ...(app === undefined ? [] : [{ tone: TONES[app.state], text: sentence(say(app.brief)) }]),
    { tone: TONES[cluster.state], text: cluster.text },
  ];
  return WORST_FIRST.flatMap((worst) => verdicts.filter(({ tone }) => tone === worst))[0];
}

function withoutTrouble(faults: number, isUnproven: boolean): Verdict {
  if (faults > 0) return { tone: 'warn', text: TEXT.faults(faults) };
  return { tone: 'good', text: isUnproven ? TEXT.podsReady : TEXT.allWell };
}
