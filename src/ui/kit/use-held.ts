import { type DOMAttributes, useState } from 'react';

/**
 * The value as it was when the pointer came, so that no button changes while somebody aims at it. It is live again after a
 * click, and once the pointer has left. The handlers belong on the element that shows the value.
 */
export function useHeld<T>(value: T): readonly [T, DOMAttributes<HTMLElement>] {
  const [held, setHeld] = useState<{ readonly value: T }>();
  const release = (): void => setHeld(undefined);
  const handlers: DOMAttributes<HTMLElement> = {
    onPointerMove: () => setHeld((before) => before ?? { value }),
    onPointerLeave: release,
    onClick: release,
  };
  return [held === undefined ? value : held.value, handlers];
}
