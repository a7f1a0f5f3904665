import { type LanguageCode, languageFor, tagOf } from '../../words/languages.ts';
import { loadData } from './load-data.ts';
import { loadFile } from './load-file.ts';
import { store, stored } from './stored.ts';

const KEY = 'orrery.language';

/** The one that the address names, else the one from last time. */
const chosenLanguage = (): LanguageCode | undefined =>
  languageFor(new URLSearchParams(location.search).get('lang')) ?? languageFor(stored('localStorage', KEY));

export const rememberLanguage = (code: LanguageCode): void => void store('localStorage', KEY, code);

/** The page's language. One that the address names is remembered. */
export function wantedLanguage(): LanguageCode {
  const code = chosenLanguage();
  if (code !== undefined) rememberLanguage(code);
  return code ?? 'en';
}

/** The translation that the browser prefers to English, as long as the reader has chosen no language. */
export function languageToOffer(): LanguageCode | undefined {
  const preferred = chosenLanguage() ? undefined : navigator.languages.map(languageFor).find(Boolean);
  return preferred === 'en' ? undefined : preferred;
}

export const scriptOfLanguage = (code: LanguageCode, home: string): string => `${home}languages/${code}.js`;

/** Brings a language's words from Orrery's folder; when they do not come, the page stays English. */
export async function loadLanguage(code: LanguageCode, home: string): Promise<void> {
  if (code === 'en') return;
  document.documentElement.lang = tagOf(code);
  await loadFile(scriptOfLanguage(code, home)).catch(() => {
    document.documentElement.lang = 'en';
  });
}

/** Adds a lesson's phrases to the language with that script. If they do not come, the lesson stays English. */
export async function loadPhrases(script: string, lesson: string): Promise<void> {
  const [, folder = '', code] = /^(.*\/)(.*)\.js$/.exec(script) ?? [];
  const phrases = await loadData<object>(folder, `${code}/${lesson}.js`).catch(() => ({}));
  // The language's own script may come later, and takes the same object.
  const scope = globalThis as { phrases?: object };
  scope.phrases = Object.assign(scope.phrases ?? {}, phrases);
}

/** Loads the page again in another language. */
export function chooseLanguage(code: string): void {
  const address = new URL(location.href);
  address.searchParams.set('lang', code);
  history.replaceState(history.state, '', address);
  location.reload();
}
