/** What the reader has typed at the terminals and in their editors. It survives a look at another panel. */
import { createImmerStore } from '../kit/immer-store.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

/** What was written in `vi` or `kubectl edit`, and not yet saved. */
export interface EditorDraft {
  /** The path and the text that the editor was opened with. */
  readonly of: string;
  readonly text: string;
}

/** What has not reached the cluster yet. It is private: only the browser's storage gets it, and no link or file. */
export interface Unsent {
  /** What stands at the prompt. */
  readonly command: string;
  /** By terminal. */
  readonly editors: Readonly<Record<string, EditorDraft>>;
}

export const unsentStore = perSession(() => createImmerStore<Unsent>({ command: '', editors: {} }));

/** Undefined if there is nothing to keep. */
export function unsentNow(session: Session): Unsent | undefined {
  const unsent = unsentStore(session).getState();
  return unsent.command.trim() !== '' || Object.keys(unsent.editors).length > 0 ? unsent : undefined;
}

/** Brings back what was stored. If the reader has begun another command meanwhile, the up arrow recalls the stored one. */
export function restoreUnsent(session: Session, stored: Partial<Unsent> | undefined): void {
  const now = unsentStore(session).getState();
  const command = typeof stored?.command === 'string' ? stored.command : '';
  if (now.command !== '') remember(session, [command]);
  unsentStore(session).setState({ command: now.command || command, editors: { ...now.editors, ...stored?.editors } });
}

/** The lines that the up arrow recalls, oldest first. */
export const historyOf = perSession((): string[] => []);

export function remember(session: Session, lines: readonly string[]): void {
  const history = historyOf(session);
  for (const line of lines) if (line.trim() !== '' && history.at(-1) !== line) history.push(line);
}
