import { useEffect, useState } from 'react';
import { useSession } from '../../../session/context.ts';
import { skipWait } from '../../../session/countdown.ts';

/** Real time for which the countdown announces that it will be skipped. */
const NOTICE_MS = 3_000;
/** Real time without a key after which somebody at an empty prompt is no longer typing. */
const IDLE_MS = 6_000;

/** Skips the wait for a reader who wants results first, unless they are typing. Says whether it is about to. */
export function useSkipping(isWanted: boolean): boolean {
  const session = useSession();
  const isTyping = useIsTyping();
  const isSkipping = isWanted && !isTyping;
  useEffect(() => {
    const timer = isSkipping ? setTimeout(() => skipWait(session), NOTICE_MS) : undefined;
    return () => clearTimeout(timer);
  }, [session, isSkipping]);
  return isSkipping;
}

/** Somebody who stops to think in the middle of a command or a file is still typing. */
function useIsTyping(): boolean {
  const [isTyping, setTyping] = useState(() => focusedText() !== undefined);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const noteIdle = (): void => {
      if (focusedText()) timer = setTimeout(noteIdle, IDLE_MS);
      else setTyping(false);
    };
    const noteActivity = (): void => {
      if (focusedText() === undefined) return;
      setTyping(true);
      clearTimeout(timer);
      timer = setTimeout(noteIdle, IDLE_MS);
    };
    const listening = new AbortController();
    for (const type of ['focusin', 'keydown', 'input'])
      document.addEventListener(type, noteActivity, { capture: true, signal: listening.signal });
    noteActivity();
    return () => {
      listening.abort();
      clearTimeout(timer);
    };
  }, []);
  return isTyping;
}

/** The text of the field that has the keyboard. Undefined if the keyboard is in no field for text. */
function focusedText(): string | undefined {
  const field = document.activeElement;
  if (!(field instanceof HTMLElement && field.matches(':read-write'))) return undefined;
  return field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement ? field.value : field.textContent;
}
