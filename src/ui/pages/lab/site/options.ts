/** What the script's tag says, and where the site begins. */

import { type LanguageCode, languageFor } from '../../../../words/languages.ts';
import { stored } from '../../../kit/stored.ts';
import { identityOf, type LabIdentity } from './identity.ts';

export interface LabOptions extends LabIdentity {
  /** Orrery's folder. */
  readonly home: string;
  readonly lang: LanguageCode;
}

/** An option stands in the script's address, or in an attribute such as `data-name`. Not every generator allows both. */
export function optionsOf(script: HTMLScriptElement): LabOptions {
  const { searchParams } = new URL(script.src);
  const option = (name: string): string | undefined => searchParams.get(name) ?? script.dataset[name];
  const sheets = [...document.querySelectorAll<HTMLLinkElement>('link[rel~="stylesheet"][href]')];
  const clues = {
    page: new URL(location.href),
    script: new URL(script.src),
    sheets: sheets.map(({ href }) => new URL(href)),
    root: option('root'),
    settings: option('settings'),
    name: option('name'),
  };
  return {
    ...identityOf(clues, (key) => stored('localStorage', key) !== undefined),
    home: new URL('.', script.src).href,
    lang: languageFor(option('lang') ?? document.documentElement.lang) ?? 'en',
  };
}
