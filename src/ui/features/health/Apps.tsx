import { useMemo } from 'react';
import { type Apps, appsOf } from '../../../health/apps/apps.ts';
import { machinesOff } from '../../../health/apps/power.ts';
import { useSession } from '../../session/context.ts';
import { useMirror } from '../../session/selectors.ts';
import { useSlowMirror } from '../../session/use-slow.ts';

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
