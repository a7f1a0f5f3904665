/** The menu beside a selection makes way for what follows, until its thing is selected again. */
import type { Selection } from '../../model/state/selection.ts';
import { createImmerStore } from '../kit/immer-store.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

export const dismissedStore = perSession(() => createImmerStore<{ readonly selection?: Selection | null }>({}));

export function dismissMenu(session: Session): void {
  dismissedStore(session).setState({ selection: session.view.getState().selection });
}
