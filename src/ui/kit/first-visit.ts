/** Who gets the first visit, and who goes straight to the full page. */
import { store } from './stored.ts';

/** The option of the address that shows the first visit to anybody. */
export const TOUR = 'tour';

export function isFirstVisit(): boolean {
  const options = new URLSearchParams(location.search);
  options.delete('lang');
  if (options.has(TOUR) || TOUR in (history.state ?? {})) return true;
  return `${options}` === '' && location.hash === '' && !hasBeenHere();
}

/** Preferences, progress or a kept run. Choosing a language is part of a first visit. */
function hasBeenHere(): boolean {
  try {
    return [localStorage, sessionStorage].flatMap(Object.keys).some((key) => /^orrery\.(?!lang)/.test(key));
  } catch {
    return false;
  }
}

/** The browser's Back and Reload then lead to the tour, whatever other pages have stored meanwhile. */
export const keepTourInHistory = (bookmark: unknown): void => history.replaceState({ [TOUR]: bookmark }, '');

export const rememberVisit = (): void => void store('localStorage', 'orrery.welcomed', 'yes');
