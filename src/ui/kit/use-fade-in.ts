import { type RefObject, useLayoutEffect, useRef } from 'react';

const FADE_MS = 800;

/** What replaces something else in an element takes no clicks while it appears, because those were meant for the old one. */
export function useFadeIn(element: RefObject<HTMLElement | null>, id: string | undefined, isGuarded = true): void {
  const before = useRef(id);
  useLayoutEffect(() => {
    const isReplacement = before.current !== undefined && before.current !== id;
    before.current = id;
    if (!(isReplacement && isGuarded)) return;
    const fading = element.current?.animate({ opacity: [0.3, 1], pointerEvents: ['none', 'none'] }, FADE_MS);
    return () => fading?.cancel();
  }, [element, id, isGuarded]);
}
