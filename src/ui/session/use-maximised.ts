import { useEffect } from 'react';
import { useSession } from './context.ts';
import { restoreDock } from './dock.ts';

/** Maximises the dock for as long as something needs more lines than a pane below the map has. The reader can restore it. */
export function useMaximised(isNeeded: boolean): void {
  const session = useSession();
  useEffect(() => {
    const { dock } = session.view.getState();
    if (!isNeeded || dock.maximised !== undefined) return;
    session.view.setState({ dock: { ...dock, maximised: 'below' } });
    return () => restoreDock(session);
  }, [session, isNeeded]);
}
