const { style, dataset } = document.documentElement;

/** How much ink lines have on such a background, which may be of just their usual colour. */
const LINES = { '--line': '16%', '--line-strong': '28%' };

/** Light or dark, on the background of the page around where that is known. */
export function showTheme(theme: string, background: string | undefined): void {
  style.setProperty('--canvas', background === undefined ? null : `#${background}`);
  for (const [token, ink] of Object.entries(LINES))
    style.setProperty(token, background === undefined ? null : `color-mix(in srgb, var(--ink) ${ink}, #${background})`);
  if (theme === 'light' || theme === 'dark') dataset.theme = theme;
  else delete dataset.theme;
}

/** Black and white have the same contrast to a colour of this luminance (WCAG 2). */
const MIDDLE = 0.179;

/** The colour of the one filled button, with black or white on it. */
export function showAccent(hex: string): void {
  const linear = (at: number): number => (Number.parseInt(hex.slice(at, at + 2), 16) / 255) ** 2.2;
  const luminance = 0.2126 * linear(0) + 0.7152 * linear(2) + 0.0722 * linear(4);
  style.setProperty('--brand', `#${hex}`);
  style.setProperty('--on-brand', luminance > MIDDLE ? 'black' : 'white');
}
