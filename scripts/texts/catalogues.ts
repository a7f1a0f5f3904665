/** Reads the message catalogues in src/languages, and checks them against English. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import compile from 'icu-minify/compile';
import { sentencesOf } from '../../src/lessons/format/overlay.ts';
import { SHOP } from '../../src/model/runs/first-visit.ts';
import { type Catalogue, isGroup, signatureOf, type Translation } from '../../src/words/catalogue.ts';
import { type OutputPhrases, outputTranslator } from '../../src/words/output-translator.ts';
import { TYPOGRAPHY } from '../../src/words/typography.ts';
import { outputOfFile, outputOfImages, outputOfLesson } from './app-output.ts';
import { notesOfCharts, outputOfCharts } from './chart-texts.ts';
import { engineNotes } from './engine-notes.ts';
import { exampleFiles, lessonAt, lessonPaths } from './lesson-files.ts';

type Catalogues = Readonly<Record<string, Catalogue>>;

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .sort();

export const languageFolders = (): string[] =>
  readdirSync('src/languages', { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));

/** All that a language's folder holds. */
export function translationOf(code: string): Translation {
  const folder = `src/languages/${code}`;
  if (!languageFolders().includes(code)) throw new Error(`There is no folder ${folder}.`);
  const catalogues: Record<string, Catalogue> = {};
  const phrases = {};
  for (const file of filesIn(folder).filter((name) => name.endsWith('.json'))) {
    const content = readJson(`${folder}/${file}`);
    if (file.startsWith('phrases/')) Object.assign(phrases, content);
    else catalogues[file.slice(0, -'.json'.length)] = content;
  }
  return { code, catalogues, phrases, output: outputTranslator(outputPhrasesOf(code)), ...TYPOGRAPHY[code] };
}

/** A language's files `phrases/output-*.json`. */
export function outputPhrasesOf(code: string): OutputPhrases {
  const read = (kind: keyof OutputPhrases): Record<string, string> => {
    const file = `src/languages/${code}/phrases/output-${kind}.json`;
    return existsSync(file) ? (readJson(file) as Record<string, string>) : {};
  };
  return { apps: read('apps'), notes: read('notes'), subjects: read('subjects') };
}

function readJson(file: string): Catalogue {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    throw new Error(`${file} is not valid JSON: ${error}`);
  }
}

/** A language's catalogues, by name. */
export const cataloguesOf = (code: string): Catalogues => translationOf(code).catalogues;

/** The sentences of a cluster's output and of the lessons, by their file in a language's `phrases/`; each is in the first that has it. */
export function englishPhrases(): Map<string, readonly string[]> {
  const seen = new Set<string>();
  const fresh = (all: readonly string[]): string[] => all.filter((one) => !seen.has(one) && seen.add(one));
  const lessons = lessonPaths().map((path) => [basename(path, '.yaml'), lessonAt(path)] as const);
  const ofLessons = lessons.flatMap(([, lesson]) => outputOfLesson(lesson));
  const { notes, subjects } = engineNotes();
  const ofFiles = [...Object.values(exampleFiles()), SHOP].flatMap(outputOfFile);
  return new Map([
    ['output-apps', fresh([...outputOfImages(), ...ofLessons, ...ofFiles, ...outputOfCharts()])],
    ['output-notes', fresh([...notes, ...notesOfCharts()])],
    ['output-subjects', fresh(subjects)],
    ...lessons.map(([name, lesson]) => [name, fresh(sentencesOf(lesson))] as const),
  ]);
}

/** Every message, by a path such as `dock-steps › users › fail`. */
export function messagesOf(group: Catalogue, above = ''): Map<string, string> {
  return new Map(
    Object.entries(group).flatMap(([key, value]) =>
      isGroup(value) ? [...messagesOf(value, `${above}${key} › `)] : [[above + key, value] as const],
    ),
  );
}

/** What would go wrong on the page with these catalogues. */
export function problemsOf(catalogues: Catalogues, english: Catalogues): string[] {
  const known = messagesOf(english);
  const names = new Set<string>();
  return [...messagesOf(catalogues)].flatMap(([path, message]) => {
    if (!known.has(path)) return `${path}: English has no such message`;
    const name = path.replace(/\(.*/, '');
    if (names.has(name)) return `${path}: it would replace an earlier message of the same name`;
    names.add(name);
    const { values = [] } = signatureOf(path.split(' › ').at(-1) ?? '');
    try {
      return valuesIn(compile(message)).flatMap((value) =>
        values.includes(value) ? [] : `${path}: the key does not name the value {${value}}`,
      );
    } catch (error) {
      return `${path}: not valid ICU (${error})`;
    }
  });
}

/** A compiled message is text, or a list of text and of `[value, type, options]`. */
function valuesIn(compiled: unknown): string[] {
  if (!Array.isArray(compiled)) return [];
  return compiled.filter(Array.isArray).flatMap(([value, type, options = {}]) => {
    if (type !== undefined && !(type > 0)) throw new Error(`<${value}> is read as a tag: write '<${value}>'`);
    return [value, ...Object.values(options).flatMap(valuesIn)];
  });
}

/** Each call of `catalogue` in the source: the name that it gives, and the English file that it passes. */
export function usesOfCatalogues(): { name?: string; file?: string }[] {
  return filesIn('src')
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .flatMap((path) => {
      const source = readFileSync(`src/${path}`, 'utf8');
      const imports = source.matchAll(/import (\w+) from '[./]*\/languages\/en\/(.+)\.json'/g);
      return [...imports].map(([, variable, file]) => ({
        name: new RegExp(`\\(\\s*'([^']+)',\\s*${variable}\\b`).exec(source)?.[1],
        file,
      }));
    });
}
