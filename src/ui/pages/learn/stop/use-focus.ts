import { useEffect } from 'react';

/** With each new `moment` the keyboard goes to what leads on, unless it is at work in a control or a terminal. */
export function useFocus(moment: string): void {
  useEffect(() => {
    if (moment === '' || document.activeElement?.matches('input, textarea')) return;
    document.querySelector<HTMLElement>('[data-focus]')?.focus({ preventScroll: true });
  }, [moment]);
}
