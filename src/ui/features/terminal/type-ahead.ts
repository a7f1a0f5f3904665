import { focusPrompt } from '../../kit/prompt.ts';
import { showTool } from '../../session/dock.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

const PROMPT = '[data-prompt]';

/** Shows the terminal, and gives its prompt the keyboard. */
export function openTerminal(session: Session): void {
  keepKeysForTerminal(session);
  showTool(session, 'terminal');
  focusPrompt();
}

/**
 * A terminal that has just been opened may need a moment to appear. What is typed until then is meant for it, and must
 * not be taken for the page's shortcuts.
 */
function keepKeysForTerminal(session: Session): void {
  if (document.querySelector(PROMPT)) return;
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  let typed = '';
  const hear = (event: KeyboardEvent): void => {
    const { key } = event;
    if (key === 'Escape') listening.abort();
    if (event.ctrlKey || event.metaKey) return;
    if (key === 'Backspace') typed = typed.replace(/[^\n]$/, '');
    else if (key === 'Enter') typed += '\n';
    else if (key.length === 1) typed += key;
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const handOver = ({ target }: Event): void => {
    if (!(target instanceof Element)) return;
    listening.abort();
    if (target.matches(PROMPT) && typed !== '') typedAheadOf(session).text = typed;
  };
  addEventListener('keydown', hear, options);
  addEventListener('focusin', handOver, options);
  addEventListener('pointerdown', () => listening.abort(), options);
}

const typedAheadOf = perSession(() => ({ text: '' }));

/** What was typed before the prompt got the focus. It is handed out once. */
export function takeTypedAhead(session: Session): string {
  const kept = typedAheadOf(session);
  const { text } = kept;
  kept.text = '';
  return text;
}
