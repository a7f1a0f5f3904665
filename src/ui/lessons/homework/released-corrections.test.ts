// @module-tag slow

import { expect, it, onTestFinished, vi } from 'vitest';
import { loadAllParts } from '../../../engine/parts.ts';
import { gradeOf } from '../../../lessons/grade/grade.ts';
import { csvOf, rowsOf, withCorrections, withGrade } from '../../../lessons/homework/gradebook.ts';
import { lessonOf } from '../../../lessons/homework/test-example.ts';
import { sample, storageWith } from '../../../server/test-released.ts';
import { correctionsOf } from './corrections.ts';

it('the marks that a teacher changed in 17140cd0 come back with the hand-in, and give the same CSV', () => {
  vi.stubGlobal('window', { localStorage: storageWith(JSON.parse(sample('17140cd0/storage.json')).localStorage) });
  onTestFinished(() => void vi.unstubAllGlobals());
  loadAllParts();
  const lesson = lessonOf(sample('17140cd0/open-a-shop.lesson.yaml'));
  const path = 'open-a-shop.hand-in.json';
  const rows = rowsOf(lesson, [{ path, text: sample(`17140cd0/${path}`) }]).map((row) => {
    const work = row.work!;
    return withCorrections(withGrade(row, lesson, gradeOf({ lesson, work })), lesson, correctionsOf(work));
  });
  expect(csvOf(lesson, rows)).toBe(sample('17140cd0/open-a-shop.corrected.csv'));
});
