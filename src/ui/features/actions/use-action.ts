import { useCallback, useSyncExternalStore } from 'react';
import type { Selection } from '../../../model/state/selection.ts';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { type Action, actionById } from './actions.ts';

/** An action and whether it can be done now; renders again only when that changes. */
export function useAction(id: string): { readonly action: Action; readonly isEnabled: boolean; run(): void } {
  const session = useSession();
  const found = actionById(id);
  const currentTarget = (): Selection | null => session.view.getState().selection;
  const subscribeHere = useCallback((listener: () => void) => subscribe(session, listener), [session]);
  const isEnabled = useSyncExternalStore(subscribeHere, () => found.enabled(session, currentTarget()));
  return { action: found, isEnabled, run: () => found.run(session, currentTarget()) };
}

function subscribe(session: Session, listener: () => void): () => void {
  const stops = [
    session.view.subscribe(listener),
    session.playback.subscribe(listener),
    session.mirror.subscribe('faults', listener),
    session.mirror.subscribe('settled', listener),
    session.mirror.subscribe('components', listener),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
