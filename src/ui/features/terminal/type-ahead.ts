/**
 * The terminal's code arrives after its pane is drawn. What is typed until then is meant for it, and must neither be lost
 * nor be taken for the page's shortcuts.
 */
import { focusPrompt } from '../../kit/prompt.ts';
import { showTool } from '../../session/dock.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

const PROMPT = '[data-prompt]';
/** The pane below its header. */
const PANE = '[data-tool="terminal"] [data-dark]';

interface TypedAhead {
  text: string;
  /** A prompt has been shown, so the next one needs no download. */
  hasArrived: boolean;
  listening?: AbortController;
}

const typedAheadOf = perSession((): TypedAhead => ({ text: '', hasArrived: false }));

/** Shows the terminal, and gives its prompt the keyboard. */
export function openTerminal(session: Session): void {
  keepKeysForTerminal(session);
  showTool(session, 'terminal');
  focusPrompt();
}

/** Gives the keyboard, and with it this key, to the terminal that is in sight. */
export function typeAtTerminal(session: Session, event: KeyboardEvent): void {
  if (typedAheadOf(session).hasArrived || !document.querySelector(PANE)) focusPrompt();
  else {
    openTerminal(session);
    keepKey(typedAheadOf(session), event);
  }
}

/** A click into the pane that is still empty counts as one on its prompt. */
export function clickEmptyTerminal(session: Session, { target }: MouseEvent): void {
  if (!typedAheadOf(session).hasArrived && target instanceof Element && target.closest(PANE)) openTerminal(session);
}

/** What was typed before the prompt appeared. It is handed out once. */
export function takeTypedAhead(session: Session): string {
  const ahead = typedAheadOf(session);
  const { text } = ahead;
  ahead.listening?.abort();
  ahead.text = '';
  ahead.hasArrived = true;
  return text;
}

/** Listens until the prompt appears, or the reader goes elsewhere. Only Escape takes back what was typed. */
function keepKeysForTerminal(session: Session): void {
  if (document.querySelector(PROMPT)) return;
  const ahead = typedAheadOf(session);
  ahead.listening?.abort();
  const listening = new AbortController();
  ahead.listening = listening;
  const options = { capture: true, signal: listening.signal };
  const hear = (event: KeyboardEvent): void => {
    keepKey(ahead, event);
    if (event.key !== 'Escape') return;
    ahead.text = '';
    listening.abort();
  };
  addEventListener('keydown', hear, options);
  for (const type of ['focusin', 'pointerdown']) addEventListener(type, () => listening.abort(), options);
}

function keepKey(ahead: TypedAhead, event: KeyboardEvent): void {
  const { key } = event;
  if (event.ctrlKey || event.metaKey) return;
  if (key === 'Backspace') ahead.text = ahead.text.replace(/[^\n]$/, '');
  else if (key === 'Enter') ahead.text += '\n';
  else if (key.length === 1) ahead.text += key;
  else return;
  event.preventDefault();
  event.stopPropagation();
}
