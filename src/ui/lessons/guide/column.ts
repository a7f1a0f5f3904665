import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';

export function showColumn(session: Session): void {
  preferences.setState({ leftOpen: true });
  session.view.setState({ sheet: 'guide' });
}
