import compile from 'icu-minify/compile';
import type { Plugin } from 'vite';
import { LANGUAGES } from '../src/words/languages.ts';
import { translationOf } from './catalogues.ts';

/** The built page gets its messages parsed, and no parser. Everywhere else they are parsed when they are used. */
export function compiledMessages(): Plugin {
  return {
    name: 'compiled-messages',
    apply: 'build',
    enforce: 'pre',
    resolveId: { filter: { id: /^icu-minify\/compile$/ }, handler: (id) => `\0${id}` },
    load: { filter: { id: /^\0icu-minify\/compile$/ }, handler: () => 'export default (compiled) => compiled;' },
    transform: {
      filter: { id: /\/src\/languages\/en\/.*\.json$/ },
      handler: (json, file) => ({ code: JSON.stringify(compiled(json, file)), map: null }),
    },
  };
}

/** Makes one script of each language's folder, which src/boot.ts runs before the page's own. */
export function languageScripts(): Plugin {
  return {
    name: 'language-scripts',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle() {
      for (const code of Object.keys(LANGUAGES).filter((one) => one !== 'en')) {
        const translation = translationOf(code);
        const catalogues = compiled(JSON.stringify(translation.catalogues), `src/languages/${code}`);
        const source = `globalThis.translation=${JSON.stringify({ ...translation, catalogues })};`;
        this.emitFile({ type: 'asset', fileName: `languages/${code}.js`, source });
      }
    },
  };
}

function compiled(json: string, where: string): unknown {
  return JSON.parse(json, (key, value) => {
    try {
      return typeof value === 'string' ? compile(value) : value;
    } catch (error) {
      throw new Error(`The message "${key}" in ${where} is not valid ICU: ${error}`);
    }
  });
}
