/** Reads and writes the released texts of the lessons, which src/lessons/released/released-texts.ts describes. */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import { sentencesOf, translated } from '../../src/lessons/format/overlay.ts';
import { signatureOf } from '../../src/lessons/homework/homework.ts';
import type { ReleasedText } from '../../src/lessons/released/released-texts.ts';
import { upgraded } from '../../src/lessons/released/upgrade.ts';
import type { Translation } from '../../src/words/catalogue.ts';

const FOLDER = 'src/lessons/released/texts';
const RELEASES = 'src/lessons/released/releases.json';

export interface Release {
  readonly name: string;
  /** Of the package. */
  readonly version: string;
  /** By lesson: the digest of its text in this release. */
  readonly digests: Readonly<Record<string, string>>;
}

type Phrases = Pick<Translation, 'code' | 'phrases'>;

/** Oldest first. */
export const releases = (): Release[] => JSON.parse(readFileSync(RELEASES, 'utf8'));

export const releasedIds = (): string[] => readdirSync(FOLDER).map((file) => basename(file, '.json'));

/** As they are in their file. */
export function storedTextsOf(id: string): ReleasedText[] {
  const path = `${FOLDER}/${id}.json`;
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : [];
}

/** In today's format. */
export const releasedTextsOf = (id: string): ReleasedText[] =>
  storedTextsOf(id).map((text) => ({ ...text, lesson: upgraded(text.lesson) }));

export const digestOf = ({ lesson, phrases, signatures }: ReleasedText): string =>
  createHash('sha256')
    .update(JSON.stringify([lesson, phrases, signatures]))
    .digest('hex')
    .slice(0, 16);

export function releasedTextOf(release: string, lesson: Lesson, translations: readonly Phrases[]): ReleasedText {
  const phrases = sentencesOf(lesson).map((english) => [
    english,
    Object.fromEntries(translations.map(({ code, phrases }) => [code, phrases[english]])),
  ]);
  const signatures = [{ code: 'en', phrases: {} }, ...translations].map(({ code, phrases }: Phrases) => [
    code,
    signatureOf(translated(lesson, (english) => phrases[english] || english)),
  ]);
  return { release, lesson, phrases: Object.fromEntries(phrases), signatures: Object.fromEntries(signatures) };
}

/** Records a release with its texts by lesson, and returns the lessons whose text is new. */
export function keepRelease(name: string, version: string, texts: ReadonlyMap<string, ReleasedText>): string[] {
  const added: string[] = [];
  for (const [id, text] of texts) {
    const kept = storedTextsOf(id);
    if (kept.slice(-1).map(digestOf).includes(digestOf(text))) continue;
    // With a line for each text, a release only adds lines.
    const lines = [...kept, text].map((one) => JSON.stringify(one));
    writeFileSync(`${FOLDER}/${id}.json`, `[\n${lines.join(',\n')}\n]\n`);
    added.push(id);
  }
  const digests = Object.fromEntries([...texts].map(([id, text]) => [id, digestOf(text)]));
  writeFileSync(RELEASES, `${JSON.stringify([...releases(), { name, version, digests }], null, 2)}\n`);
  return added;
}
