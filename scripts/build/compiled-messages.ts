import { basename } from 'node:path';
import compile from 'icu-minify/compile';
import type { Plugin } from 'vite';
import { sentencesOf } from '../../src/lessons/format/overlay.ts';
import { FRAME_TRANSLATIONS } from '../../src/ui/pages/embed/poster/translated-words.ts';
import { LAB_TRANSLATIONS } from '../../src/ui/pages/lab/site/translated-words.ts';
import { catalogue, type Translation } from '../../src/words/catalogue.ts';
import { LANGUAGES, tagOf } from '../../src/words/languages.ts';
import { outputTranslator } from '../../src/words/output-translator.ts';
import { cataloguesOf, outputPhrasesOf, translationOf } from '../texts/catalogues.ts';
import { lessonAt, lessonPaths } from '../texts/lesson-files.ts';
import { dataScript, gzipped, literalOf } from './data-script.ts';
import { smallScript } from './small-script.ts';
import { withoutRepeats } from './without-repeats.ts';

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

/** A figure's labels have no values, so its script needs nothing that formats messages. */
export const englishFigures = (): Plugin => ({
  name: 'english-figures',
  apply: 'build',
  applyToEnvironment: ({ name }) => name === 'figure',
  load: {
    filter: { id: /\/src\/ui\/pages\/figure\/text\.ts$/ },
    handler: () => "export { default as TEXT } from '../../../languages/en/figure-player.json';",
  },
});

/**
 * Makes a script of each language's catalogues, which src/boot.ts runs before the page's own, and a script of each lesson's
 * phrases, which is loaded with that lesson. They may run in any order. A lab and an embed have small scripts
 * for what they say before their cluster starts. A figure has one for its labels, and one that starts its worker.
 */
export function languageScripts(): Plugin {
  return {
    name: 'language-scripts',
    applyToEnvironment: ({ name }) => name === 'client',
    async generateBundle() {
      // A lab's frame runs a language's script just before the player's, and cannot wait for anything.
      const unpacker = await smallScript('loading/value-at-once.ts', 'unpacker');
      const groups = phraseGroups();
      for (const code of Object.keys(LANGUAGES).filter((one) => one !== 'en')) {
        const translation = translationOf(code);
        const { catalogues, phrases, comma, spacing } = translation;
        const messages = JSON.stringify(compiled(JSON.stringify(catalogues), `src/languages/${code}`));
        const typography = `comma:${JSON.stringify(comma)},spacing:${spacing}`;
        const output = `output:(${outputTranslator})(${JSON.stringify(outputPhrasesOf(code))})`;
        const fields = `code:"${code}",${typography},${output},script:globalThis.document?.currentScript.src,isCompiled:true,catalogues:unpacker.valueAtOnce(${literalOf(gzipped(withoutRepeats(messages)))}),phrases:globalThis.phrases??={}`;
        this.emitFile({
          type: 'asset',
          fileName: `languages/${code}.js`,
          source: `(()=>{${unpacker}\nglobalThis.translation={${fields}}})();`,
        });
        for (const [name, variable, words] of [
          ['lab', 'orreryLabWords', LAB_TRANSLATIONS[code]],
          ['embed', 'orreryFrameWords', FRAME_TRANSLATIONS[code]],
        ] as const)
          this.emitFile({
            type: 'asset',
            fileName: `languages/${code}-${name}.js`,
            source: asciiOnly(`globalThis.${variable}=${sourceOf(words)};`),
          });
        for (const [name, source] of Object.entries(figureScripts(translation)))
          this.emitFile({ type: 'asset', fileName: `languages/${code}-${name}.js`, source });
        for (const [name, sentences] of Object.entries(groups)) {
          const own = Object.fromEntries(sentences.map((one) => [one, phrases[one]]));
          const script = `${code}/${name}.js`;
          this.emitFile({ type: 'asset', fileName: `languages/${script}`, source: dataScript(script, own) });
        }
      }
    },
  };
}

function figureScripts(translation: Translation): Record<'figure' | 'engine', string> {
  const { code } = translation;
  const { 'figure-player': labels = {}, encoders = {} } = cataloguesOf('en');
  const errors = catalogue('encoders', encoders, translation);
  const words = {
    ...catalogue('figure-player', labels, translation),
    code,
    tag: tagOf(code),
    errors: Object.fromEntries(Object.entries(encoders).map(([key, english]) => [english, errors[key]])),
  };
  return {
    figure: asciiOnly(`(globalThis.orreryFigureWords??={}).${code}=${JSON.stringify(words)};`),
    // The engine looks for its parts in `../assets/`, which is the same folder from here. A query passes caches.
    engine: `{const own=new URL(self.engineUrl??location.href);importScripts(...["${code}.js","../figures/engine.js"].map(path=>new URL(path+own.search,own)))}`,
  };
}

/** An object of strings and of functions that use nothing outside themselves. */
const sourceOf = (words: object | undefined): string | undefined =>
  words &&
  `{${Object.entries(words).map(([key, one]) => `${key}:${typeof one === 'string' ? JSON.stringify(one) : one}`)}}`;

/** Somebody else's page may have another encoding, which a script inherits. */
const asciiOnly = (source: string): string =>
  source.replace(/[^\n -~\t]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** The sentences of each lesson by its name, and as `index` those with which Learn lists the lessons. */
function phraseGroups(): Record<string, readonly string[]> {
  const lessons = lessonPaths().map((path) => [basename(path, '.yaml'), lessonAt(path)] as const);
  const index = lessons.flatMap(([, { title, tagline, description, commands = [] }]) =>
    [title, tagline ?? [], description ?? [], commands.map(({ text }) => text)].flat(),
  );
  return { ...Object.fromEntries(lessons.map(([name, lesson]) => [name, sentencesOf(lesson)])), index };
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
