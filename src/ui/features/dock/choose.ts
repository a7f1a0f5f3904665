import { showTool } from '../../session/dock.ts';
import type { Tool } from '../../session/dock-state.ts';
import type { Session } from '../../session/session.ts';
import { openTerminal } from '../terminal/type-ahead.ts';

/** Shows a tool that the reader has chosen, and gives it the keyboard if it is one to type in. */
export function chooseTool(session: Session, tool: Tool): void {
  if (tool === 'editor') session.view.setState({ toWrite: true });
  if (tool === 'terminal') openTerminal(session);
  else showTool(session, tool);
}

/** What the reader has used to close or move a pane has gone with it, so the keyboard goes to what is left of the dock. */
export function keepKeyboardAtDock(): void {
  requestAnimationFrame(() => {
    if (document.activeElement !== document.body) return;
    document.querySelector<HTMLElement>('[data-dock-anchor]')?.focus();
  });
}
