import { expect, it } from 'vitest';
import type { HandIn } from '../format/homework.ts';
import { feedbackFilesOf } from '../homework/feedback.ts';
import { csvOf, type Row, rowsOf, withCorrections, withGrade } from '../homework/gradebook.ts';
import { beforeGoingTo } from '../homework/hand-in.ts';
import { homeworkOf } from '../homework/homework.ts';
import { lessonOf } from '../homework/test-example.ts';
import { gradeOf } from './grade.ts';
import { Student } from './test-student.ts';

const lesson = lessonOf(`lesson: 2
title: Marks
cluster: { workers: 1 }
stops:
  - name: Do
    tasks: [{ text: Create the ConfigMap a., until: { objects: ConfigMap/a }, solution: [kubectl create cm a] }]
  - { name: Explain, intro: Why?, writtenAnswer: { points: 3, expected: Secret reasons. } }
`);

function marked(work: HandIn): Row {
  const [row] = rowsOf(lesson, [{ path: 'ada.json', text: JSON.stringify(work) }]) as [Row];
  return withGrade(row, lesson, gradeOf({ lesson, work: row.work as HandIn }));
}

it('a task that the page saw done for a second earns its points', () => {
  const work = new Student(lesson).type('sleep 63; kubectl create cm a; sleep 1; kubectl delete cm a', 80).handIn();
  expect(marked(work).points).toEqual([0, 0]);
  expect(marked({ ...work, ticks: { '1.1': true } })).toMatchObject({ points: [1, 0], notes: [] });
});

it.each([
  ['ls', true, 0, /was ticked off/],
  ['sleep 5; kubectl create cm a', false, 1, /saw no tick/],
])('the teacher is told when the tick after "%s" is not the mark', (line, isTicked, points, note) => {
  const work = { ...new Student(lesson).type(line, 1).handIn(), ticks: { '1.1': isTicked } };
  expect(marked(work)).toMatchObject({ points: [points, 0], notes: [expect.stringMatching(note)] });
});

it('later work is kept again once a correction of an earlier stop may have made it succeed', () => {
  const typed = (type: string): HandIn['stops'][number] => ({ inputs: [{ ms: 1, terminal: '1', type }] });
  const work: Partial<HandIn> = {
    stops: [typed('right'), typed('later')],
    versions: [[typed('wrong'), typed('later')]],
  };
  expect(beforeGoingTo(beforeGoingTo(work as HandIn, 0), 0).versions).toHaveLength(2);
});

it('a written answer waits for the teacher, and its model answer is in no link or package', () => {
  expect(JSON.stringify([homeworkOf(lesson), homeworkOf(lesson, 'all')])).not.toContain('Secret');
  const row = marked({ ...new Student(lesson).next().handIn(), written: { 1: '=1\n<b>' } });
  expect(csvOf(lesson, [row])).toContain(`0,,"ada.json","A written answer has not been marked yet.","","'=1 <b>"`);
  expect(feedbackFilesOf(lesson, [row], true).get('Ada.html')).toMatch(/not final.*○ Question 2, not marked yet/s);
  const read = withCorrections(row, lesson, { 2: { points: 2 } });
  expect(csvOf(lesson, [read])).toContain('"Ada",2,4,50,0,2,"ada.json","",');
  expect(feedbackFilesOf(lesson, [read], true).get('Ada.html')).toMatch(/Why\?.*&#60;b.*Secret reasons/s);
});
