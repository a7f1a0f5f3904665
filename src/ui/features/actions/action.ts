import type { Selection } from '../../../model/state/selection.ts';
import type { Session } from '../../session/session.ts';

/** One action of the user: what buttons, shortcuts, menus and the search box all read. */
export interface Action {
  readonly id: string;
  readonly label: string;
  /** `KeyboardEvent.key` values, with `Ctrl+`, `Shift+` or `Alt+` before them; the first is shown. */
  readonly keys?: readonly string[];
  /** Its key acts on the selection, whose own menu has the same action. */
  readonly needsTarget?: boolean;
  /** Without a target the selection is meant. */
  enabled(session: Session, target: Selection | null): boolean;
  run(session: Session, target: Selection | null): void;
}

/** Whether there is an engine that still runs: without one nothing can be done to the cluster. */
export const connected = (session: Session): boolean =>
  session.source.isConnected() && session.playback.getState().stopped === undefined;
