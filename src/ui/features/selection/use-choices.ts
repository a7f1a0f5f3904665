import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { askForForwards, forwardsStore } from '../../session/browser.ts';
import { useSession } from '../../session/context.ts';
import { diagnosisStore } from '../../session/diagnosis/store.ts';
import { useFaults, usePlayback } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { useSecond, useSlowMirror } from '../../session/use-slow.ts';

/** What a function finds to do in the cluster, kept up to date. It must be the same function from render to render. */
export function useChoices<T>(find: (session: Session) => T, followsTime = false): T {
  const session = useSession();
  const { mirror } = session;
  const revision = useSlowMirror('revision', () => `${mirror.epoch} ${mirror.etcdRevision}`);
  const users = useSlowMirror('users', () =>
    mirror.users
      .map(({ isAsking, spec, served }) => isAsking && [spec.to, spec.perSecond, served?.percent === 100])
      .join(),
  );
  const { findings } = useStore(diagnosisStore(session));
  const faults = useFaults();
  const speed = usePlayback((state) => state.speed);
  const second = useSecond();
  const forwards = useForwards();
  // A wait depends on the time, and so does a restart, which is stamped with it.
  const time = followsTime || faults.length > 0 ? second : 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: they stand for what is read of the mirror.
  return useMemo(() => find(session), [session, find, revision, users, findings, faults, speed, time, forwards]);
}

/** The forwarded ports are in no frame, so whatever begins to offer actions asks for them. So does the terminal. */
export function useForwards(): unknown {
  const session = useSession();
  useEffect(() => void askForForwards(session), [session]);
  return useStore(forwardsStore(session));
}
