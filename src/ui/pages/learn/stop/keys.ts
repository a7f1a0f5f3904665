import { useEffect } from 'react';
import { isWorkedOn } from '../../../../lessons/format/homework.ts';
import { awaitsConclusion } from '../../../lessons/player/off-script.ts';
import { answer, next, previous } from '../../../lessons/player/runner.ts';
import { isAsking } from '../../../lessons/player/standing.ts';
import { isAtEnd, lessonStore, stopOf } from '../../../lessons/player/store.ts';
import type { Session } from '../../../session/session.ts';
import { useFocus } from './use-focus.ts';
import { waitsForReader } from './YourTurn.tsx';

/**
 * Digits answer an open question. Arrows and a clicker go on and back, except where the reader works in the cluster,
 * and in homework, which has no `onFinish`.
 */
export function listenToKeys(session: Session, onFinish: (() => void) | undefined): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const { key, target } = event;
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
    const state = lessonStore(session).getState();
    const stop = stopOf(state);
    if (state.preparing !== undefined || stop === undefined || (target as Element).closest('dialog')) return;
    const question = isAsking(state) ? stop.question : undefined;
    const keepsKeys = key.startsWith('Page') ? '[type=range], section[tabindex]' : 'input, section[tabindex]';
    if (question && /^\d$/.test(key) && Number(key) <= question.answers.length)
      void answer(session, Number(key) - 1, waitsForReader(stop));
    else if (onFinish === undefined || isWorkedOn(stop) || stop.outage || (target as Element).closest(keepsKeys))
      return;
    else if (key === 'ArrowLeft' || key === 'PageUp') void previous(session);
    else if (question || awaitsConclusion(session) || (key !== 'ArrowRight' && key !== 'PageDown')) return;
    else if (isAtEnd(state)) onFinish();
    else if (!state.isBusy) void next(session);
    event.preventDefault();
  };
  addEventListener('keydown', onKey);
  return () => removeEventListener('keydown', onKey);
}

/**
 * A stop in which the reader works is read from its heading on, unless the terminal has taken the keyboard, which is
 * moved later only if its element is gone. In any other stop it goes to what leads on. `worked` is the index of such a stop.
 */
export function useStopFocus(moment: string, worked: number | false): void {
  useFocus(worked === false ? moment : '');
  useEffect(() => {
    if (worked !== false && !document.activeElement?.matches('input'))
      document.querySelector('h1')?.focus({ preventScroll: true });
  }, [worked]);
  useEffect(() => {
    if (moment === '' || worked === false || document.activeElement !== document.body) return;
    document.querySelector<HTMLElement>('[data-focus]:enabled, main h2')?.focus({ preventScroll: true });
  }, [moment, worked]);
}
