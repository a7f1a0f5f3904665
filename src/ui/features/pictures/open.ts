import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';
import { openView } from '../../session/view.ts';

/** A picture is meant to be large, so the panels make room for it. With nothing selected, one Escape leads back. */
export function openPicture(session: Session, address: string): void {
  preferences.setState({ dockOpen: false });
  session.view.setState({ selection: null, sheet: null, dialog: null });
  openView(session, address);
}
