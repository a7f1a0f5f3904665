import { createImmerStore } from '../kit/immer-store.ts';
import { showTool } from './dock.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

/** The address that the Browser is to open once it is shown. */
export const wantedAddress = perSession(() => createImmerStore<{ address?: string | undefined }>({}));

/** A command that opens it leaves the keyboard in the terminal. */
export function openInBrowser(session: Session, address: string, takesKeyboard = true): void {
  wantedAddress(session).setState({ address });
  showTool(session, 'browser', takesKeyboard);
}
