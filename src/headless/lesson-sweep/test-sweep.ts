/**
 * Plays each lesson that comes with Orrery once. A further check of all lessons belongs here as an observer of that
 * play. The lessons are divided among the test files of this folder, so that several cores can share them.
 */
import { lessonPaths } from '../../../scripts/texts/lesson-files.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { Flaw } from '../../lessons/prove/flaw.ts';
import { clusterFor, flawsInPlay } from '../../lessons/prove/proof.ts';
import { PictureCheck } from '../lesson-pictures.ts';
import { loadAllViews, watchCluster } from '../scene.ts';
import { CauseCheck, EvidenceCheck } from './test-pointers.ts';
import { SubjectCheck } from './test-subjects.ts';

type Share = 'course' | 'practice' | 'outages' | 'others';

const SHARES: Readonly<Record<string, Share>> = {
  basics: 'course',
  advanced: 'course',
  challenges: 'practice',
  exams: 'practice',
  outages: 'outages',
};

const FOLDERS_WITH_EVIDENCE = ['basics', 'advanced', 'chapters', 'paths'];

const views = await loadAllViews();

const folderOf = (path: string): string => path.split('/').at(-2) ?? '';

export const lessonsIn = (share: Share): string[] =>
  lessonPaths().filter((path) => (SHARES[folderOf(path)] ?? 'others') === share);

/** The path says which checks apply. */
export function flawsInSweep(path: string, lesson: Lesson): Flaw[] {
  const watched = watchCluster(clusterFor(lesson));
  const checks = [
    new PictureCheck(lesson, watched, views),
    new SubjectCheck(lesson, watched, views),
    ...(FOLDERS_WITH_EVIDENCE.includes(folderOf(path)) ? [new EvidenceCheck(lesson, watched, views)] : []),
    ...(folderOf(path) === 'challenges' ? [new CauseCheck(watched, views)] : []),
  ];
  const flaws = flawsInPlay(lesson, watched.cluster, checks);
  return flaws.length > 0 ? flaws : checks.flatMap((check) => check.flaws);
}
