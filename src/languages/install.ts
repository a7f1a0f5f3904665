import type { Catalogue, TranslationScope } from '../words/catalogue.ts';

/** Makes the files of a language's folder the words of this page. */
export function install(code: string, files: Record<string, unknown>): void {
  const named = Object.entries(files).map(([path, file]) => [path.slice(2, -5), file as Catalogue] as const);
  const isPhrases = ([name]: readonly [string, unknown]): boolean => name.startsWith('phrases/');
  const translation = {
    code,
    catalogues: Object.fromEntries(named.filter((file) => !isPhrases(file))),
    phrases: Object.assign({}, ...named.filter(isPhrases).map(([, file]) => file)),
  };
  (globalThis as TranslationScope).translation = translation;
}
