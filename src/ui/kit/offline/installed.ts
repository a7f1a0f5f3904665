/** Until then the line belongs to the engine and to the first act. */
export const AFTER_MS = 4_000;
const INSTALLED = '(display-mode: standalone), (display-mode: minimal-ui)';

const keepWhole = (): void => void import('./whole-copy.tsx').then(({ keepWholeCopy }) => keepWholeCopy());

/** Fetches the whole offline copy when the page is installed as an app, or is opened as one. */
export function keepWholeOnceInstalled(): void {
  addEventListener('appinstalled', keepWhole);
  if (matchMedia(INSTALLED).matches) setTimeout(keepWhole, AFTER_MS);
}
