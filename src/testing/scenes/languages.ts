import { vi } from 'vitest';
import { translationOf } from '../../../scripts/texts/catalogues.ts';
import { LANGUAGES } from '../../words/languages.ts';

/** A module takes its words when it is loaded, so each language gets its own copy of the modules that `load` imports. */
export async function inEachLanguage<T>(load: () => Promise<T>): Promise<(readonly [code: string, loaded: T])[]> {
  const all: [string, T][] = [];
  for (const code of Object.keys(LANGUAGES)) {
    vi.resetModules();
    const { PAGE_TRANSLATION } = await import('../../words/catalogue.ts');
    const english = { comma: undefined, spacing: undefined, output: undefined, ...PAGE_TRANSLATION };
    if (code !== 'en') Object.assign(PAGE_TRANSLATION, translationOf(code));
    try {
      await import('../../words/index.ts');
      all.push([code, await load()]);
    } finally {
      Object.assign(PAGE_TRANSLATION, english);
    }
  }
  return all;
}
