import type { TranslationScope } from '../words/spoken.ts';

/** Makes the files of a language's folder the words of this page. */
export function install(tables: Record<string, unknown>, phrases: Record<string, unknown>): void {
  (globalThis as TranslationScope).translation = {
    tables: Object.assign({}, ...Object.values(tables)),
    phrases: Object.assign({}, ...Object.values(phrases)),
  };
}
