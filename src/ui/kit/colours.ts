/** Colours for canvases: what a token means in the theme that is shown. */
let probe: HTMLElement | undefined;
const known = new Map<string, string>();

/** The computed colour of a CSS value such as `var(--ink-teal)`. */
export function colour(value: string): string {
  let found = known.get(value);
  if (found === undefined) {
    probe ??= newProbe();
    probe.style.color = value;
    found = getComputedStyle(probe).color;
    known.set(value, found);
  }
  return found;
}

const listeners = new Set<() => void>();

/** Told when colours and fonts have to be read anew. */
export function onColoursChanged(listener: () => void): () => void {
  probe ??= newProbe();
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function newProbe(): HTMLElement {
  forgetWhenThemeChanges();
  return document.body.appendChild(Object.assign(document.createElement('i'), { hidden: true }));
}

function forgetWhenThemeChanges(): void {
  const forget = (): void => {
    known.clear();
    for (const listener of listeners) listener();
  };
  new MutationObserver(forget).observe(document.documentElement, { attributeFilter: ['data-theme', 'style', 'class'] });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', forget);
  matchMedia('(forced-colors: active)').addEventListener('change', forget);
}
