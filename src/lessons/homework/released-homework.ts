/** Finds the version of one of Orrery's own lessons from which homework was set. */

import type { LessonSignature } from '../format/homework.ts';
import type { Lesson } from '../format/lesson.ts';
import { sentencesOf } from '../format/overlay.ts';
import { type LessonVersion, lessonIn, playAlike, type ReleasedText } from '../released/released-texts.ts';
import type { HandedFile } from './gradebook.ts';
import { readHandIn } from './hand-in.ts';
import { signatureOf } from './homework.ts';
import { TEXT } from './homework-text.ts';

type LoadTexts = () => Promise<readonly ReleasedText[]>;

/**
 * The version that most of the files were set from, which is the `present` one unless a released text fits them. A
 * table of marks is about one version, so the files of any other come back as problems.
 */
export async function versionOfHandIns(
  present: Lesson,
  files: readonly HandedFile[],
  loadTexts: LoadTexts,
): Promise<LessonVersion & { readonly files: readonly HandedFile[] }> {
  const works = files.map((file) => ('text' in file ? readHandIn(file.text) : file));
  const signatures = works.map((work) => ('of' in work ? work.of : undefined));
  const own = signatureOf(present);
  const isPresent = (of: LessonSignature): boolean => haveSameHashes(of, own) && of.revision === present.revision;
  const texts = signatures.some((of) => of && !isPresent(of)) ? await loadTexts() : [];
  const versions = signatures.map((of) => of && (isPresent(of) ? { lesson: present } : versionOf(of, texts, present)));
  const keys = versions.map((version) => version && JSON.stringify(version.lesson));
  const counts = keys.map((key) => (key === undefined ? 0 : keys.filter((other) => other === key).length));
  const commonest = counts.indexOf(Math.max(...counts));
  const sorted = files.map((file, i): HandedFile => {
    const isOfOther = keys[i] !== undefined && keys[i] !== keys[commonest];
    return isOfOther ? { path: file.path, student: works[i]?.student, problem: TEXT.file.otherText } : file;
  });
  return { ...(versions[commonest] ?? { lesson: present }), files: sorted };
}

function versionOf(of: LessonSignature, texts: readonly ReleasedText[], present: Lesson): LessonVersion | undefined {
  const all = texts
    .filter(({ lesson }) => of.revision === undefined || of.revision === lesson.revision)
    .flatMap((text) => Object.entries(text.signatures).map(([language, signature]) => ({ text, language, signature })));
  const found =
    all.find(({ signature }) => haveSameHashes(of, signature)) ??
    // A teacher can also set homework from a released text that is open today.
    all.find(({ text, language }) => haveSameHashes(of, signatureOf(lessonIn(text, language))));
  if (found === undefined) return undefined;
  const lesson = lessonIn(found.text, found.language);
  const isWordedAlike = sentencesOf(lesson).join() === sentencesOf(present).join();
  return isWordedAlike && lesson.revision === present.revision && playAlike(lesson, present)
    ? { lesson: present }
    : { lesson, release: found.text.release };
}

const haveSameHashes = (one: LessonSignature, other: LessonSignature): boolean =>
  (['title', 'stops', 'setup', 'given'] as const).every((part) => one[part] === other[part]);
