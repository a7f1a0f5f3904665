/** On a phone the picture and the tools take turns below the task. */
import { type RefObject, useEffect, useEffectEvent, useLayoutEffect } from 'react';
import { terminalsStore } from '../../../features/terminal/terminals.ts';
import { useSession } from '../../../session/context.ts';

/** The reader sees the command arrive before the picture takes over. */
const GLANCE_MS = 500;

/** Calls `onChange` once for each of the reader's lines that changes the cluster without an error. */
export function useChangingLines(onChange: () => void): void {
  const terminals = terminalsStore(useSession());
  const tell = useEffectEvent(onChange);
  useEffect(() => {
    let known = terminals.getState().typedAt;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = terminals.subscribe(({ shown, typedAt }) => {
      if (typedAt === undefined || typedAt === known || typedAt.terminal !== shown?.id) return;
      if (shown.changeAt === undefined || shown.changeAt < typedAt.end) return;
      known = typedAt;
      clearTimeout(timer);
      timer = setTimeout(() => {
        const now = terminals.getState();
        // A line may be typed before the terminal was ever read, and the change was then that of an earlier line.
        if (now.shown?.changeAt === undefined) return;
        if (now.typedAt === typedAt && !now.shown.summary?.errors.length && !now.shown.editor) tell();
      }, GLANCE_MS);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [terminals]);
}

/** Less height than this is left while a phone's keyboard is open. */
const LOW = 540;
/** The picture has been laid out for its new size by then. */
const RESIZE_MS = 1_000;

/**
 * Tells the frame which part of the window can be seen. Android makes the window smaller for its keyboard. iOS keeps the
 * window, and moves a smaller visual viewport over it.
 */
export function useVisibleRoom(frame: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = frame.current;
    const viewport = window.visualViewport;
    if (!element || !viewport) return;
    const measure = (): void => {
      // Whoever zooms in wants to move over the page as it is.
      if (viewport.scale > 1.01) return;
      element.style.setProperty('--visible', `${viewport.height}px`);
      element.style.setProperty('--visible-top', `${viewport.offsetTop}px`);
      element.dataset.low = `${viewport.height < LOW}`;
    };
    const listening = new AbortController();
    for (const name of ['resize', 'scroll']) viewport.addEventListener(name, measure, { signal: listening.signal });
    let timer: ReturnType<typeof setTimeout> | undefined;
    const noteResize = (): void => {
      element.setAttribute('data-resized', '');
      clearTimeout(timer);
      timer = setTimeout(() => element.removeAttribute('data-resized'), RESIZE_MS);
    };
    viewport.addEventListener('resize', noteResize, { signal: listening.signal });
    measure();
    return () => {
      listening.abort();
      clearTimeout(timer);
    };
  }, [frame]);
}
