import { type RefObject, useLayoutEffect } from 'react';

/** When an element that has the focus is removed, the keyboard goes back to where it was when that appeared. */
export function useGivesFocusBack(element: RefObject<HTMLElement | null>): void {
  // A layout effect is undone while the element is still on the page.
  useLayoutEffect(() => {
    const before = document.activeElement;
    const own = element.current;
    return () => {
      if (own?.contains(document.activeElement) && before instanceof HTMLElement) before.focus({ preventScroll: true });
    };
  }, [element]);
}
