import { putToolsAway } from '../../session/dock.ts';
import type { Session } from '../../session/session.ts';
import { openView } from '../../session/view.ts';

/** A picture is meant to be large, so the tools make room until it is left. With nothing selected, one Escape leads back. */
export function openPicture(session: Session, address: string): void {
  putToolsAway(session);
  session.view.setState({ selection: null, sheet: null, dialog: null });
  openView(session, address);
}
