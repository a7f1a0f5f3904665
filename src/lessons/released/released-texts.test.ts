import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../../scripts/texts/lesson-files.ts';
import {
  digestOf,
  releasedIds,
  releasedTextsOf,
  releases,
  storedTextsOf,
} from '../../../scripts/texts/released-lessons.ts';
import { itemsOf, type LessonSignature } from '../format/homework.ts';
import type { Lesson } from '../format/lesson.ts';
import { homeworkOf, signatureOf } from '../homework/homework.ts';
import { TEXT } from '../homework/homework-text.ts';
import { versionOfHandIns } from '../homework/released-homework.ts';
import { readLesson } from '../read/read.ts';
import { lessonIn, playAlike, revisionOf } from './released-texts.ts';

const released = new Map(releasedIds().map((id) => [id, releasedTextsOf(id)]));
const textsOf = (id: string) => released.get(id) ?? [];
const all = [...released].flatMap(([id, texts]) => texts.map((text) => ({ id, text })));
const present = new Map(lessonPaths().map((path) => [basename(path, '.yaml'), lessonAt(path)]));

it('no released text is missing or has changed', () => {
  const counts = releases().map(({ name, digests }) => [name, Object.keys(digests).length]);
  expect(Object.fromEntries(counts)).toMatchObject({ dcb86e3: 41, dbdfc09f: 101, '17140cd0': 134, c8ab79a5: 135 });
  const lost = releases().flatMap(({ name, digests }) =>
    Object.entries(digests).flatMap(([id, digest]) =>
      storedTextsOf(id).some((text) => digestOf(text) === digest) ? [] : `${id} of ${name}`,
    ),
  );
  expect(lost, 'Restore these in src/lessons/released/texts/.').toEqual([]);
});

it('the texts of the package’s version are kept', () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
  expect(releases().at(-1)?.version, 'Run `npm run lessons:keep`.').toBe(version);
});

it('a lesson that plays differently from its released text has a higher revision', () => {
  const unraised = [...present].filter(([id, lesson]) => {
    const last = textsOf(id).at(-1)?.lesson;
    return last && !playAlike(last, lesson) && revisionOf(lesson) <= revisionOf(last);
  });
  const advice = 'Raise `revision` in these lessons, so that saved work goes on in their released texts.';
  expect(
    unraised.map(([id]) => id),
    advice,
  ).toEqual([]);
});

it('no revision is left behind without its text being kept', () => {
  const skipping = [...present].filter(([id, lesson]) => {
    const last = textsOf(id).at(-1)?.lesson;
    return revisionOf(lesson) > (last ? revisionOf(last) : 0) + 1;
  });
  const advice = 'Raise `revision` only once between releases. If the last one was released, keep its text first.';
  expect(
    skipping.map(([id]) => id),
    advice,
  ).toEqual([]);
});

it('every released text is still a valid lesson', () => {
  const mistakes = all.flatMap(({ id, text }) => {
    const read = readLesson(JSON.stringify(text.lesson));
    return 'mistakes' in read ? `${id} of ${text.release}: ${read.mistakes[0]?.what}` : [];
  });
  expect(mistakes).toEqual([]);
});

const fileOf = (of: LessonSignature, path = 'ada.json') => ({
  path,
  text: JSON.stringify({ format: 'orrery-hand-in', version: 1, student: 'Ada', of, seed: 1, stops: [], names: {} }),
});

const REWRITTEN: Lesson = { lesson: 2, revision: 1_000, title: 'Rewritten', stops: [{ name: 'Another start' }] };

it('homework from any released text, in any language, finds that text after a rewrite', async () => {
  const settable = all.filter(({ text }) => itemsOf(text.lesson).length > 0);
  expect(settable.filter(({ text }) => text.release === 'dbdfc09f')).toHaveLength(89);
  const early = new Set(releases().flatMap(({ name, version }) => (version === '0.1.0' ? name : [])));
  for (const { id, text } of settable)
    for (const [language, of] of Object.entries(text.signatures)) {
      // Homework of today's releases also names its revision, which tells apart two texts with the same hashes.
      const set = early.has(text.release) ? of : { ...of, revision: homeworkOf(text.lesson).of.revision };
      const { lesson } = await versionOfHandIns(REWRITTEN, [fileOf(set)], async () => textsOf(id));
      const name = `${id} of ${text.release} in ${language}`;
      expect(playAlike(lesson, text.lesson), name).toBe(true);
      // Marking compares the hashes again, so the way to compute them must not change.
      expect(signatureOf(lesson), name).toMatchObject(of);
    }
});

const firstPod = textsOf('first-pod');
const [older, newer] = firstPod.map((text) => ({
  lesson: lessonIn(text, 'en'),
  of: text.signatures.en as LessonSignature,
}));

it('homework from the present text loads no other', async () => {
  const lesson = present.get('first-pod') as Lesson;
  const files = [fileOf(homeworkOf(lesson).of), { path: 'empty.json', text: '' }];
  expect(await versionOfHandIns(lesson, files, () => Promise.reject())).toEqual({ lesson, files });
});

it('two revisions with the same hashes are told apart', async () => {
  const next = { ...(newer?.lesson as Lesson), revision: 3 };
  const releaseOf = async (of: LessonSignature) =>
    (await versionOfHandIns(next, [fileOf(of)], async () => firstPod)).release;
  expect(await releaseOf(newer?.of as LessonSignature)).toBe('17140cd0');
  expect(await releaseOf(homeworkOf(newer?.lesson as Lesson).of)).toBe('17140cd0');
  expect(await releaseOf(homeworkOf(next).of)).toBeUndefined();
});

it('of files from two versions, the fewer are set aside with a reason', async () => {
  const files = [newer, older, older].map((version, i) => fileOf(version?.of as LessonSignature, `${i}.json`));
  expect(await versionOfHandIns(REWRITTEN, files, async () => firstPod)).toEqual({
    lesson: older?.lesson,
    release: 'dbdfc09f',
    files: files.with(0, { path: '0.json', student: 'Ada', problem: TEXT.file.otherText } as never),
  });
});
