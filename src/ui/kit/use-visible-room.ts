import { type RefObject, useLayoutEffect } from 'react';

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
