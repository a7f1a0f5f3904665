import type { Session } from '../../session/session.ts';
import { openView, selectObject } from '../../session/view.ts';

/** Closes the report, selects the first of these workloads, and outlines all of them for as long as it stays selected. */
export function showOnMap(session: Session, workloads: readonly string[]): void {
  const { view, direction } = session;
  view.setState({ dialog: null });
  openView(session, 'map');
  if (workloads[0] !== undefined) selectObject(session, workloads[0]);
  direction.setState({ points: workloads, outlined: workloads });
  const stop = view.subscribe(({ selection }, before) => {
    if (selection === before.selection) return;
    stop();
    if (direction.getState().outlined === workloads) direction.setState({ points: undefined, outlined: undefined });
  });
}
