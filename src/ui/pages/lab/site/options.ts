/** What the script's tag says, and where the site begins. */
import { type LanguageCode, languageFor } from '../../../../words/languages.ts';

export interface LabOptions {
  /** Orrery's folder. */
  readonly home: string;
  /** The site's folder. */
  readonly root: URL;
  readonly key: string;
  readonly settings: string | undefined;
  readonly lang: LanguageCode;
}

/** An option stands in the script's address, or in an attribute such as `data-name`. Not every generator allows both. */
export function optionsOf(script: HTMLScriptElement): LabOptions {
  const { searchParams } = new URL(script.src);
  const option = (name: string): string | undefined => searchParams.get(name) ?? script.dataset[name];
  const root = new URL(option('root')?.replace(/\/?$/, '/') ?? rootOfSite(), location.href);
  const settings = option('settings');
  return {
    home: new URL('.', script.src).href,
    root,
    key: `orrery.lab ${root.pathname} ${option('name') ?? ''}`,
    settings: settings && new URL(settings, root).href,
    lang: languageFor(option('lang') ?? document.documentElement.lang) ?? 'en',
  };
}

/**
 * Several sites can share an origin, as on GitHub Pages. All pages of a site load the same style sheet from below its
 * folder, so that is the folder which the page and the sheet have in common.
 */
function rootOfSite(): string {
  const sheets = [...document.querySelectorAll<HTMLLinkElement>('link[rel~="stylesheet"][href]')];
  const sheet = sheets.map(({ href }) => new URL(href)).find(({ origin }) => origin === location.origin);
  const folders = (sheet?.pathname ?? '/').split('/').slice(0, -1);
  const own = location.pathname.split('/');
  const end = folders.findIndex((name, i) => name !== own[i]);
  return `${folders.slice(0, end < 0 ? undefined : end).join('/')}/`;
}
