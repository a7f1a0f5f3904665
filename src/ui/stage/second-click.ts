/**
 * Calls `open` if the next press completes a double click. The first click opens a panel and so moves the picture, and
 * the second would land on something else.
 */
export function onSecondClick(open: () => void): void {
  const first = { capture: true, once: true };
  const hear = (press: MouseEvent): void => {
    if (press.detail !== 2) return;
    const rest = new AbortController();
    const { signal } = rest;
    const swallow = (event: Event): void => {
      event.preventDefault();
      event.stopPropagation();
    };
    swallow(press);
    for (const type of ['click', 'dblclick']) addEventListener(type, swallow, { capture: true, signal });
    addEventListener('mouseup', () => setTimeout(() => rest.abort()), first);
    open();
  };
  addEventListener('mousedown', hear, first);
}
