/** Holds a language against the English of today. */
import { readdirSync, readFileSync } from 'node:fs';
import { sentencesOf } from '../src/lessons/overlay.ts';
import type { Translation, TranslationScope } from '../src/words/catalogue.ts';
import { lessonAt, lessonPaths } from './lesson-files.ts';

const FOLDERS = import.meta.glob('../src/languages/*/index.ts');
const loaded = new Map<string, Translation>();

/** What a language's script leaves for the page. */
export async function translationOf(code: string): Promise<Translation> {
  const scope = globalThis as TranslationScope;
  await FOLDERS[`../src/languages/${code}/index.ts`]?.();
  const translation = loaded.get(code) ?? scope.translation;
  if (translation === undefined) throw new Error(`There is no folder src/languages/${code}.`);
  delete scope.translation;
  loaded.set(code, translation);
  return translation;
}

/** Sentences that go through `phrase`, by their file in a language's `phrases/`; each in the first that has it. */
export function englishPhrases(): Map<string, readonly string[]> {
  const ofPage = readdirSync('src/ui', { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .flatMap((file) => [...readFileSync(`src/ui/${file}`, 'utf8').matchAll(/\bphrase\(\s*(['"])(.*?)\1,?\s*\)/g)])
    .map((found) => found[2] ?? '');
  const seen = new Set<string>();
  const fresh = (all: readonly string[]): string[] => all.filter((one) => !seen.has(one) && seen.add(one));
  const files = new Map([['page', fresh(ofPage)]]);
  for (const path of lessonPaths()) files.set(path.replace(/^.*\/|\.yaml$/g, ''), fresh(sentencesOf(lessonAt(path))));
  return files;
}
