import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createImmerStore } from '../kit/immer-store.ts';
import { useSession } from '../session/context.ts';
import { perSession } from '../session/per-session.ts';

/** A part of every diagram. */
const HOME = 'etcd';

/** Which part Tab comes to; the arrow keys move it (a roving tab stop). */
export const focusStore = perSession(() => createImmerStore<{ readonly part: string }>({ part: HOME }));

/** Whether Tab comes to this part. When the one that it came to goes, it comes to one that is always there. */
export function useIsTabStop(part: string): boolean {
  const session = useSession();
  useEffect(
    () => () => {
      if (focusStore(session).getState().part === part) focusStore(session).setState({ part: HOME });
    },
    [session, part],
  );
  return useStore(focusStore(session), (state) => state.part === part);
}
