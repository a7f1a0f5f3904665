import { useEffect } from 'react';

/** With each new `step` the keyboard goes to what leads on, unless it is at work in a control or a terminal. */
export function useFocus(step: string): void {
  useEffect(() => {
    if (step === '' || document.activeElement?.matches('input, textarea')) return;
    document.querySelector<HTMLElement>('[data-focus]')?.focus({ preventScroll: true });
  }, [step]);
}
