// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { releasedTextsOf } from '../../../scripts/texts/released-lessons.ts';
import { gradeOf } from '../../lessons/grade/grade.ts';
import { rowsOf, totalOf, withGrade } from '../../lessons/homework/gradebook.ts';
import { TEXT } from '../../lessons/homework/homework-text.ts';
import { versionOfHandIns } from '../../lessons/homework/released-homework.ts';
import { EXAMPLE, lessonOf } from '../../lessons/homework/test-example.ts';
import { run as check } from './check.ts';
import { run as grade } from './grade.ts';
import { folderWith, printedBy } from './test-command.ts';

const FOLDER = 'src/testing/testdata/released/lessons/';
const OLDER = `${FOLDER}dbdfc09f-first-pod.hand-in.json`;
const NEWER = `${FOLDER}17140cd0-first-pod.hand-in.json`;
const FIRST_POD = 'src/lessons/course/basics/first-pod.yaml';

it.each(['first-pod', FIRST_POD])('grade %s marks a hand-in against the text that it was set from', async (lesson) => {
  const { code, out, err } = await printedBy(() => grade({ files: [lesson, OLDER] }));
  expect([code, out, err]).toEqual([
    0,
    expect.stringMatching(/Ada +2\/13 /),
    expect.stringContaining(TEXT.releasedText),
  ]);
});

it('a copy that a teacher has changed is never replaced by a released text', async () => {
  const at = folderWith({ 'lesson.yaml': readFileSync(FIRST_POD, 'utf8').replace(/^minutes: \d+/m, 'minutes: 99') });
  const { out } = await printedBy(() => grade({ files: [at('lesson.yaml'), OLDER] }));
  expect(out).toContain(TEXT.file.otherLesson(JSON.parse(readFileSync(OLDER, 'utf8')).of.title));
});

it('a hand-in of 17140cd0 keeps its marks, also after its lesson has been rewritten', async () => {
  expect((await printedBy(() => grade({ files: ['first-pod', NEWER] }))).out).toMatch(/ 1\/11 /);
  const handed = [{ path: NEWER, text: readFileSync(NEWER, 'utf8') }];
  const { lesson, files } = await versionOfHandIns(lessonOf(EXAMPLE), handed, async () => releasedTextsOf('first-pod'));
  const marks = rowsOf(lesson, files).map((row) => {
    const { points = [], notes } = row.work ? withGrade(row, lesson, gradeOf({ lesson, work: row.work })) : row;
    return { total: totalOf(points), items: points.length, notes };
  });
  expect(marks).toEqual([{ total: 1, items: 11, notes: [] }]);
});

it('a lesson of dbdfc09f whose task is a dry run passes the check', async () => {
  const { code, err } = await printedBy(() => check({ files: [`${FOLDER}dbdfc09f-dry-run.lesson.yaml`], seeds: 1 }));
  expect([code, err]).toEqual([0, '']);
});
