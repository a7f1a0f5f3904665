/** What marking a class's homework costs: the manual's complete example, as students would do it. */

import type { HandIn } from '../../src/lessons/format/homework.ts';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import { gradeOf } from '../../src/lessons/grade/grade.ts';
import { Student } from '../../src/lessons/grade/test-student.ts';
import { rowsOf, totalOf, withGrade } from '../../src/lessons/homework/gradebook.ts';
import { COMPLETE_EXAMPLE, lessonOf } from '../../src/lessons/homework/test-example.ts';

const LOOKS = ['get pods -o wide', 'describe service shop', 'get events', 'get deployment shop -o yaml', 'gte pods'];

/** From 10 to 30 minutes and 20 to 60 commands; `level` is from 0 to 4, and one of them never finds the fault. */
export function workOf(lesson: Lesson, level: number): HandIn {
  const student = new Student(lesson);
  const lookAround = (): void => {
    for (let i = 0; i < 8 + 5 * level; i++) student.type(`kubectl ${LOOKS[i % LOOKS.length]}`, 30);
  };
  student
    .edit('shop.yaml', (text) => text.replace('replicas: 1', 'replicas: 3'))
    .type('kubectl apply -f shop.yaml', 30);
  lookAround();
  student
    .type('kubectl expose deployment shop --port=80 --type=NodePort', 30)
    .next()
    .answer(level % 3)
    .next();
  lookAround();
  return student.type(level === 3 ? 'kubectl get all' : 'kubectl set selector service shop app=shop', 30).handIn();
}

export function gradeFiles(cpuSeconds: () => number, count: number): number {
  const lesson = lessonOf(COMPLETE_EXAMPLE);
  const works = [0, 1, 2, 3, 4].map((level) => workOf(lesson, level));
  const files = Array.from({ length: count }, (_, i) => ({
    path: `${i}.json`,
    text: JSON.stringify({ ...works[i % works.length], student: `Student ${i}` }),
  }));
  const before = cpuSeconds();
  const rows = rowsOf(lesson, files).map(
    (row) => row.work && withGrade(row, lesson, gradeOf({ lesson, work: row.work })),
  );
  const totals = rows.slice(0, 5).map((row) => totalOf(row?.points ?? []));
  if (totals.join() !== '4,5,4,3,5') throw new Error(`The marks are wrong: ${totals}`);
  return cpuSeconds() - before;
}
