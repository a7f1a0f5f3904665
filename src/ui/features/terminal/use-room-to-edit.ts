import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useSession } from '../../session/context.ts';
import type { Place } from '../../session/dock-state.ts';
import { terminalsStore } from './terminals.ts';

/** `kubectl edit` and `vi` need more lines than a pane below the map has, so the dock is maximised until they are left. */
export function useRoomToEdit(): void {
  const session = useSession();
  const isEditing = useStore(terminalsStore(session), ({ shown }) => shown?.editor !== undefined);
  useEffect(() => {
    const { view } = session;
    if (!isEditing || view.getState().dock.maximised !== undefined) return;
    const maximise = (maximised: Place | undefined): void =>
      view.setState({ dock: { ...view.getState().dock, maximised } });
    maximise('below');
    return () => maximise(undefined);
  }, [session, isEditing]);
}
