// `npm run lessons:keep [-- NAME]`: keeps the present text of every lesson as released. NAME is the package's version by default.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { languageFolders, translationOf } from './catalogues.ts';
import { lessonAt, lessonPaths } from './lesson-files.ts';
import { keepRelease, releasedTextOf, releases } from './released-lessons.ts';

const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const name = process.argv[2] ?? version;
if (releases().some((release) => release.name === name)) {
  console.error(`The release ${name} is kept already. Raise the version, or give another name.`);
  process.exit(1);
}
const translations = languageFolders()
  .filter((code) => code !== 'en')
  .map(translationOf);
const texts = lessonPaths().map(
  (path) => [basename(path, '.yaml'), releasedTextOf(name, lessonAt(path), translations)] as const,
);
const added = keepRelease(name, version, new Map(texts));
console.log(`The release ${name} has ${texts.length} lessons, and ${added.length} of their texts are new.`);
