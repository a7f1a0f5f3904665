/** The languages of the page, each by its own name. */
export const LANGUAGES = { en: 'English', de: 'Deutsch', es: 'Español', zh: '简体中文' } as const;

export type LanguageCode = keyof typeof LANGUAGES;

const isLanguage = (code: unknown): code is LanguageCode => typeof code === 'string' && Object.hasOwn(LANGUAGES, code);

/** The language for a tag such as `de-AT` or `zh-CN`. There is none for Traditional Chinese. */
export function languageFor(tag: string | null | undefined): LanguageCode | undefined {
  const code = /^(?!zh[-_](?:hant|tw|hk|mo))([a-z]+)(?:[-_]|$)/.exec(tag?.toLowerCase() ?? '')?.[1];
  return isLanguage(code) ? code : undefined;
}

/** For `lang` and `hreflang`. A browser chooses the shapes of Chinese characters by it. */
export const tagOf = (code: string): string => (code === 'zh' ? 'zh-Hans' : code);
