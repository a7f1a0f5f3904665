// @module-tag slow

/** The homework, the marks and the progress that 2b3f78eb saved. The README beside them says what must hold. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadAllParts } from '../../../engine/parts.ts';
import type { Homework } from '../../../lessons/format/homework.ts';
import { gradeOf } from '../../../lessons/grade/grade.ts';
import { feedbackFilesOf } from '../../../lessons/homework/feedback.ts';
import { csvOf, type Row, rowsOf, totalOf, withCorrections, withGrade } from '../../../lessons/homework/gradebook.ts';
import { signatureOf } from '../../../lessons/homework/homework.ts';
import { lessonOf } from '../../../lessons/homework/test-example.ts';
import { readHomework } from '../../../lessons/read/read-homework.ts';
import { fromPayload } from '../../../runs/file/payload.ts';
import { run as grade } from '../../../server/commands/grade.ts';
import { printedBy } from '../../../server/commands/test-command.ts';
import { SAMPLES, sample, storageWith } from '../../../server/test-released.ts';
import { progress, takeIn } from '../../pages/learn/progress/progress.ts';
import { browserKeeper } from '../hand-in/keeper.ts';
import { correctionsOf, keepCorrections, marksBackup } from './corrections.ts';

const own = (name: string): string => sample(`2b3f78eb/${name}`);
const lesson = lessonOf(own('open-cafe.lesson.yaml'));
const SIGNATURE = { stops: '1s81yjt', setup: '10xqn3x', given: '16chgcm' };

function markedRow(path: string): Row {
  const [row] = rowsOf(lesson, [{ path, text: own(path) }]) as [Row];
  const work = row.work!;
  return withCorrections(withGrade(row, lesson, gradeOf({ lesson, work })), lesson, correctionsOf(work));
}

beforeEach(() => {
  loadAllParts();
  vi.stubGlobal('window', { localStorage: storageWith(JSON.parse(own('homework-storage.json')).localStorage) });
});
afterEach(() => void vi.unstubAllGlobals());

it('the link opens the homework of its lesson, and finds the work in the browser', async () => {
  const payload = /homework=([\w-]+)/.exec(own('open-cafe.homework.link.txt'))?.[1] ?? '';
  const { of } = readHomework(await fromPayload(payload, 'lesson')) as Homework;
  expect([signatureOf(lesson), of]).toMatchObject([SIGNATURE, SIGNATURE]);
  const work = await browserKeeper(of).load();
  expect(work).toMatchObject({ student: 'Zoë Müller', studentId: '4711' });
  expect(work?.stops.flatMap(({ inputs = [] }) => inputs)).toHaveLength(3);
  expect(work?.stops.flatMap(({ answerText }) => answerText ?? [])).toEqual(['etcd']);
});

it('the copy of unfinished work keeps its points', () => {
  expect(totalOf(markedRow('open-cafe.copy.json').points ?? [])).toBe(3);
});

it('the label on a running pod loses its points, and the command says so', async () => {
  const files = ['lesson.yaml', 'hand-in.json'].map((name) => `${SAMPLES}2b3f78eb/open-cafe.${name}`);
  const { code, out, err } = await printedBy(() => grade({ files, csv: '-' }));
  expect(code).toBe(0);
  expect(out).toMatch(/4,9,44,2,1,0,0,1,.*Task 2\.1 was ticked off .* only until the pods are replaced/);
  expect(err).toMatch(/1 hand-in was made with an earlier version.*To award them/s);
});

it('the teacher’s marks come back, and once the lost task is awarded the total is as it was', () => {
  (marksBackup(() => {}).read(own('marks.copy.json')) as () => void)();
  const row = markedRow('open-cafe.hand-in.json');
  expect([row.points, row.lost?.map(({ item }) => item.label)]).toEqual([[2, 1, 1.5, 0, 1], ['2.1']]);
  expect(row.corrections?.['1.3']?.comment).toBe('Très bien, but the Secret is missing. 😀');
  expect([...feedbackFilesOf(lesson, [row], true).values()].join()).toContain('now marks more strictly');
  keepCorrections(row.work!, { '2.1': { points: 2 } });
  const awarded = withCorrections(row, lesson, correctionsOf(row.work!));
  expect(csvOf(lesson, [awarded]).replace(' | Task 2.1: 2 instead of 0', '')).toBe(own('open-cafe.marks.csv'));
});

it('the copy of progress has its star and its place', () => {
  expect(takeIn(own('progress.copy.json'))).toBe(true);
  expect(progress.getState().lessons['first-pod']).toMatchObject({ stop: 1, earned: [expect.any(String)] });
});
