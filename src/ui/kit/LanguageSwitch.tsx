import type { ReactNode } from 'react';
import { PAGE_TRANSLATION } from '../../words/catalogue.ts';
import { LANGUAGES, tagOf } from '../../words/languages.ts';
import { SITE } from '../../words/site-pages.ts';
import { chooseLanguage } from './language.ts';
import { siteHas } from './site-parts.ts';

const ABOUT = 'about';

/** Says who made the translation, and how to correct it. */
export const explainTranslation = (): void => void import('./TranslationNote.tsx').then(({ open }) => open());

/** A small control for a page's header. A translated page also offers the note on its translation there. */
export function LanguageSwitch(): ReactNode {
  const spoken = PAGE_TRANSLATION.code;
  return (
    <select
      className="language-switch"
      aria-label={SITE.language}
      value={spoken}
      onChange={({ target: { value } }) => (value === ABOUT ? explainTranslation() : chooseLanguage(value))}
    >
      {Object.entries(LANGUAGES)
        .filter(([code]) => siteHas(code))
        .map(([code, name]) => (
          <option key={code} value={code} lang={tagOf(code)} aria-label={name}>
            {code === 'zh' ? '中文' : code.toUpperCase()}
          </option>
        ))}
      {spoken !== 'en' && <option value={ABOUT}>{SITE.aboutTranslation}</option>}
    </select>
  );
}
