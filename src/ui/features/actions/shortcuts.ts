import type { Session } from '../../session/session.ts';
import { clickEmptyTerminal, typeAtTerminal } from '../terminal/type-ahead.ts';
import { ACTIONS } from './actions.ts';

/** One listener for all actions with keys; never while the user writes. */
export function listenToKeys(session: Session, target: Document): () => void {
  const isTyping = watchTyping();
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.defaultPrevented) return;
    // Where it was pressed: of the editor, which keeps its inside to itself, the event's target is only the outside.
    const [place = null] = event.composedPath();
    if (event.key !== 'Escape' && isWriting(place)) return;
    if (event.key === ' ' && isPressable(place)) return;
    if (SCROLLING.has(event.key) && isScroller(place)) return;
    const pressed = nameOf(event);
    const { selection, dialog } = session.view.getState();
    // A dialog that a tool has opened is closed by the browser, and no action may act behind it.
    if (dialog === null && place instanceof Element && place.closest('dialog:modal') !== null) return;
    const action = ACTIONS.find(
      (candidate) => candidate.keys?.includes(pressed) && candidate.enabled(session, selection),
    );
    if (isTyping(pressed, event.timeStamp, action !== undefined)) typeAtTerminal(session, event);
    else if (action !== undefined) {
      event.preventDefault();
      action.run(session, selection);
    }
  };
  const listening = new AbortController();
  const { signal } = listening;
  target.addEventListener('keydown', onKeyDown, { signal });
  target.addEventListener('click', (event) => clickEmptyTerminal(session, event), { signal });
  return () => listening.abort();
}

const NEXT_LETTER_MS = 250;
const PAUSE_MS = 1_500;

/**
 * Tells words from shortcuts. Typing begins with a letter that is no shortcut, or with one that quickly follows
 * another letter, and lasts until a pause or a key such as Enter.
 */
export function watchTyping(): (key: string, at: number, isShortcut: boolean) => boolean {
  let last = { key: '', at: 0, isTyped: false };
  return (key, at, isShortcut) => {
    const isQuick = /^[a-z]{2}$/i.test(last.key + key) && key !== last.key && at - last.at < NEXT_LETTER_MS;
    const goesOn = last.isTyped && key.length === 1 && at - last.at < PAUSE_MS;
    last = { key, at, isTyped: goesOn || isQuick || (!isShortcut && /^[a-z]$/.test(key)) };
    return last.isTyped;
  };
}

/** `Ctrl+k`, `Shift+.`, `a`: as actions spell their keys. */
export function nameOf(event: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>): string {
  const isLetter = event.key.length === 1 && event.key !== '.' && event.key !== '>';
  return [
    event.ctrlKey || event.metaKey ? 'Ctrl+' : '',
    event.altKey ? 'Alt+' : '',
    // What Shift makes of a letter or sign is already another key.
    event.shiftKey && !isLetter ? 'Shift+' : '',
    event.key,
  ].join('');
}

/** Whether keys that are pressed there make text. */
export function isWriting(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement && (target.isContentEditable || target.closest('input, textarea, select') !== null)
  );
}

const SCROLLING = new Set(['ArrowLeft', 'ArrowRight', 'PageUp', 'PageDown', 'Home', 'End']);

/** Whether the focus is on something that scrolls, as long logs do, and not on something inside it. */
function isScroller(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement) || target.tabIndex < 0) return false;
  return target.scrollHeight > target.clientHeight + 1 && getComputedStyle(target).overflowY !== 'visible';
}

/** Whether Space presses it. The button that has started a lesson's stop keeps the focus, and leaves Space to the clock. */
export function isPressable(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement) || target.dataset.spacePauses === 'true') return false;
  return target.closest('button, a, summary, [role="button"], [role="tab"]') !== null;
}
