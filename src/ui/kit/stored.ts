type Where = 'localStorage' | 'sessionStorage';

let isStopped = false;

/** The reader has deleted everything, and what this page still knows must not come back. */
export function stopStoring(): void {
  isStopped = true;
}

export const mayStore = (): boolean => !isStopped;

/** A text that the browser keeps; undefined when there is none, or no storage is allowed. */
export function stored(where: Where, key: string): string | undefined {
  try {
    return window[where].getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** The keys that begin so. */
export function storedKeys(prefix: string, where: Where = 'localStorage'): string[] {
  try {
    const all = window[where];
    return Array.from({ length: all.length }, (_, i) => all.key(i) ?? '').filter((key) => key.startsWith(prefix));
  } catch {
    return [];
  }
}

/**
 * Keeps a text, or without one forgets it. Returns false if the storage is full or forbidden; if the text is somebody's
 * work, pass that on to `reportSaving`.
 */
export function store(where: Where, key: string, text?: string): boolean {
  try {
    if (text === undefined) window[where].removeItem(key);
    else if (mayStore()) window[where].setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** Like `store` for several keys, but if one of the texts does not fit, all keys stay as they were. */
export function storeAll(where: Where, texts: ReadonlyMap<string, string | undefined>): boolean {
  const changes = [...texts]
    .map(([key, after]) => ({ key, before: stored(where, key), after }))
    .filter(({ before, after }) => before !== after);
  const write = (version: 'before' | 'after'): boolean => {
    // A text that moves to another key must not need its room twice.
    if (changes.length > 1) for (const { key } of changes) store(where, key);
    return changes.every((change) => store(where, change.key, change[version]));
  };
  if (write('after')) return true;
  write('before');
  return false;
}
