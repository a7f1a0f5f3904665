import compile from 'icu-minify/compile';
import type { Plugin } from 'vite';

const PARSER = 'icu-minify/compile';
const CATALOGUE = /\/src\/languages\/[\w-]+\/(?!phrases\/).*\.json$/;

/** The built page gets its messages parsed, and no parser. Everywhere else they are parsed when they are used. */
export function compiledMessages(): Plugin {
  return {
    name: 'compiled-messages',
    apply: 'build',
    enforce: 'pre',
    resolveId: { filter: { id: /^icu-minify\/compile$/ }, handler: () => `\0${PARSER}` },
    load: { filter: { id: /^\0icu-minify\/compile$/ }, handler: () => 'export default (compiled) => compiled;' },
    transform: {
      filter: { id: CATALOGUE },
      handler(json) {
        const parsed = JSON.parse(json, (key, value) => {
          try {
            return typeof value === 'string' ? compile(value) : value;
          } catch (error) {
            return this.error(`The message "${key}" is not valid ICU: ${error}`);
          }
        });
        return { code: JSON.stringify(parsed), map: null };
      },
    },
  };
}
