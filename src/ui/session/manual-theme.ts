/** The theme of the manual and of its gallery. */
import { readPreferences, type Theme } from './preferences.ts';

/** It is not one of Orrery's preferences, because whoever has those does not get the first visit. */
export const THEME_KEY = 'orrery-manual.theme';

export function keptTheme(): Theme {
  try {
    const own = localStorage.getItem(THEME_KEY);
    return own === 'light' || own === 'dark' ? own : (readPreferences(() => localStorage).theme ?? 'system');
  } catch {
    return 'system';
  }
}
