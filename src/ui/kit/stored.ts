type Where = 'localStorage' | 'sessionStorage';

/** A text that the browser keeps; undefined when there is none, or no storage is allowed. */
export function stored(where: Where, key: string): string | undefined {
  try {
    return window[where].getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Keeps a text, or without one forgets it. */
export function store(where: Where, key: string, text?: string): void {
  try {
    if (text === undefined) window[where].removeItem(key);
    else window[where].setItem(key, text);
  } catch {
    // Then it lasts as long as the page.
  }
}
