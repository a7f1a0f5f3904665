import { lazy, useMemo } from 'react';
import { type Apps, appsOf } from '../../../health/apps/apps.ts';
import type { AppLine } from '../../../health/apps/line.ts';
import { machinesOff } from '../../../health/apps/power.ts';
import { sentence, TEXT } from '../../../health/text.ts';
import { say } from '../../../words/index.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { useMirror } from '../../session/selectors.ts';
import { useSlowMirror } from '../../session/use-slow.ts';
import { HealthButton, type Tone } from './HealthButton.tsx';

const TONES: Readonly<Record<AppLine['state'], Tone>> = {
  blocked: 'plain',
  starts: 'plain',
  waits: 'warn',
  fails: 'bad',
};

const AppLines = lazy(() => import('./AppLines.tsx'));

/** Whether the user's apps are as they asked for; nothing as long as there are none. */
export function AppsHealth() {
  const { count, lines } = useApps();
  const { mirror } = useSession();
  // Ready pods do not prove that the users get through.
  const isUnproven = useMirror('users', () =>
    mirror.users.some(({ isAsking, isScript, served }) => isAsking && !isScript && served === undefined),
  );
  const [first] = lines;
  if (first === undefined) {
    if (count === 0) return null;
    return (
      <HealthButton tone="good" text={isUnproven ? TEXT.podsReady : TEXT.appsWork} title={TEXT.apps}>
        {() => <p>{TEXT.allApps}</p>}
      </HealthButton>
    );
  }
  const isOne = lines.length === 1;
  return (
    <HealthButton
      tone={TONES[first.state]}
      text={isOne ? sentence(say(first.brief)) : TEXT.moreApps(say(first.brief), lines.length - 1)}
      title={TEXT.apps}
    >
      {(close) => (
        <Boundary>
          <AppLines lines={lines} close={close} />
        </Boundary>
      )}
    </HealthButton>
  );
}

export function useApps(): Apps {
  const { mirror } = useSession();
  // Every change of an object is a revision; what a kube-proxy hears changes without one.
  const revision = useSlowMirror('revision', () => mirror.etcdRevision);
  const epoch = useSlowMirror('place', () => `${mirror.run} ${mirror.branch} ${mirror.epoch}`);
  const health = useSlowMirror('health', () => mirror.health);
  const refused = useSlowMirror('health', () => mirror.refused);
  const listeners = useSlowMirror('health', () => mirror.listeners);
  const off = useSlowMirror('any-machine', () => machinesOff(mirror).join());
  // The map shows the same share, so this one is not held back.
  const answers = useMirror('users', () =>
    JSON.stringify(
      mirror.users.map(
        ({ isAsking, served, failure, calls }) =>
          isAsking && [served, failure?.because, calls?.map(({ lately }) => lately.failed > 0)],
      ),
    ),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: they stand for what is read of the mirror.
  return useMemo(() => appsOf(mirror), [mirror, revision, epoch, health, refused, listeners, off, answers]);
}
