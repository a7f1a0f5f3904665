import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useSession } from '../session/context.ts';
import { perSession } from '../session/per-session.ts';
import type { Session } from '../session/session.ts';
import { tellingStore } from './telling.ts';

const wholeStore = perSession(
  () => createStore<boolean>(() => false),
  (session) => {
    tellingStore(session).subscribe(({ told }, before) => {
      if (told?.beat !== before.told?.beat) wholeStore(session).setState(false);
    });
  },
);

/** A small view shows all of the cluster, and not only the parts of the beat, until another one is told. */
export const showWhole = (session: Session): void => wholeStore(session).setState(true);

export const useShowsWhole = (): boolean => {
  const session = useSession();
  return useStore(wholeStore(session));
};
