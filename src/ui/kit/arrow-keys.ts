import type { KeyboardEvent } from 'react';

/** Moves the focus among the buttons inside the element that handles the key. It returns whether the key was one of its own. */
export function moveAmongButtons(event: KeyboardEvent<HTMLElement>): boolean {
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('button:enabled')];
  const current = buttons.indexOf(document.activeElement as HTMLElement);
  const next = {
    ArrowDown: current + 1,
    ArrowRight: current + 1,
    ArrowUp: current - 1,
    ArrowLeft: current - 1,
    Home: 0,
    End: buttons.length - 1,
  }[event.key];
  if (next === undefined) return false;
  event.preventDefault();
  buttons[(next + buttons.length) % buttons.length]?.focus();
  return true;
}
