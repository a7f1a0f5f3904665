// @module-tag slow

/** The expected marks of rules 1 to 3 are those that the releases themselves have given for this work. */

import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { loadAllParts } from '../../engine/parts.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { HandIn, StudentInput } from '../format/homework.ts';
import type { Lesson } from '../format/lesson.ts';
import { gradeOf } from '../grade/grade.ts';
import { Student } from '../grade/test-student.ts';
import { csvOf, type Row, rowsOf, withGrade } from '../homework/gradebook.ts';
import { withLaterStops } from '../homework/hand-in.ts';
import { homeworkOf, signatureOf } from '../homework/homework.ts';
import { lessonOf } from '../homework/test-example.ts';
import { readHomework } from '../read/read-homework.ts';

const FOLDER = 'src/testing/testdata/released/lessons/';
const TEXT = readFileSync(`${FOLDER}disputed.lesson.yaml`, 'utf8');
const LESSON = lessonOf(TEXT);

const typing = (second: number, line: string): StudentInput => ({
  ms: 1000 * second,
  terminal: '1',
  type: `${line}\n`,
});

const TASKS = {
  ms: 12_000,
  inputs: [
    'echo kubectl create configmap',
    'kubectl create namespace shop --dry-run=client',
    'kubectl run web --image=docker.io/library/nginx:1.27',
    "kubectl delete cm kept; echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, labels: {a: b}}}' | kubectl apply -f -",
    'kubectl apply -f menu.yaml',
    'kubectl label cm noted a=b',
    'kubectl create secret generic key',
  ].map((line, i) => typing(i + 1, line)),
};
const GOAL = {
  ms: 40_000,
  inputs: [
    typing(1, "kubectl run caller --image=busybox:1.36 -- sh -c 'while true; do wget -qO- shop; sleep 30; done'"),
    typing(8, `kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`),
  ],
};

const FIRST_SIGNATURE = { title: 'Where the releases disagree', stops: 'i3u11', setup: 'w5n9l4' };
const SIGNATURE = { ...FIRST_SIGNATURE, given: '11nyx4k' };

function rowOf(fields: Partial<HandIn>, lesson: Lesson = LESSON): Row {
  const file = { format: 'orrery-hand-in', version: 1, student: 'Ada', of: SIGNATURE, seed: 1, stops: [TASKS, GOAL] };
  const [row] = rowsOf(lesson, [{ path: 'ada.json', text: JSON.stringify({ ...file, ...fields }) }]) as [Row];
  return row.work ? withGrade(row, lesson, gradeOf({ lesson, work: row.work })) : row;
}

const disputesIn = ({ notes }: Row): string[] => notes.filter((note) => note.includes('releases disagree'));

beforeAll(loadAllParts);

it.each<[string, Partial<HandIn>, number[]]>([
  ['dbdfc09f, which has no hash of the files', { of: FIRST_SIGNATURE }, [1, 1, 0, 1, 1, 1, 0]],
  ['17140cd0, whose page showed no tick for the echo', { ticks: { '1.1': false } }, [0, 0, 1, 0, 0, 0, 0]],
  ['c8ab79a5, whose page showed one', { ticks: { '1.1': true } }, [1, 1, 1, 0, 0, 0, 1]],
  ['c8ab79a5, which names a revision', { of: { ...SIGNATURE, revision: 1 } }, [1, 1, 1, 0, 0, 0, 1]],
  ['today', { rules: 4 }, [0, 1, 1, 0, 0, 0, 1]],
])('a hand-in of %s gets its marks', (_, fields, points) => {
  const row = rowOf(fields);
  expect([row.points, disputesIn(row)]).toEqual([points, []]);
});

it('the marks say so if the release cannot be told, but only for the items on which releases disagree', () => {
  const row = rowOf({ stops: [{ ...TASKS, inputs: TASKS.inputs.filter((_, i) => i === 0 || i === 2) }], ticks: {} });
  const note =
    'The file does not say which release of Orrery made it, and the releases disagree. Task 1.1 counts here, as in c8ab79a5, but did not in 17140cd0.';
  expect([row.points, row.notes]).toEqual([[1, 0, 1, 0, 0, 0, 0], [note]]);
  expect(csvOf(LESSON, [row])).toContain(note);
  expect(rowOf({ stops: [{ ms: 3_000, inputs: [typing(1, 'kubectl create configmap mine')] }] })).toMatchObject({
    points: [1, 0, 0, 0, 0, 0, 0],
    notes: [],
  });
});

it('a lesson that only c8ab79a5 could read tells the release', () => {
  const row = rowOf({ stops: [TASKS] }, lessonOf(`marking: strict\n${TEXT}`));
  expect([row.points?.slice(0, 2), disputesIn(row)]).toEqual([[1, 1], []]);
});

it('a file cannot claim older rules, nor be older than its lesson', () => {
  expect(rowOf({ rules: 3 }).notes).toEqual(['The file is damaged at rules.']);
  expect(rowOf({ rules: 5 }).notes).toEqual(['The file is from a later version of Orrery.']);
  const row = rowOf({ of: FIRST_SIGNATURE, stops: [TASKS] }, lessonOf(`rules: 4\n${TEXT}`));
  expect(row.points).toEqual([0, 1, 1, 0, 0, 0, 0]);
});

it('new work records its rules, and work that was begun earlier goes on without them', () => {
  const work = new Student(LESSON).type('echo kubectl create configmap', 2).handIn();
  expect([work.rules, rowOf(work).points?.[0]]).toEqual([4, 0]);
  expect(withLaterStops(work, { ...work, rules: undefined }).rules).toBeUndefined();
});

it.each([
  ['kubectl create deployment web --image=nginx --dry-run=client -o yaml', 1],
  ['kubectl create deployment --help', 0],
  ['echo kubectl create deployment kind: Deployment', 0],
])('where an older lesson’s solution is a dry run, %s gets %i', (line, points) => {
  const lesson = lessonOf(readFileSync(`${FOLDER}dbdfc09f-dry-run.lesson.yaml`, 'utf8'));
  expect(rowOf(new Student(lesson).type(line, 2).handIn(), lesson).points).toEqual([points]);
});

it('an older lesson whose own command meets "ran" only by its text keeps its signature', () => {
  const stop = '{ name: A, do: [kubectl get pods | grep a], until: { ran: kubectl get grep } }';
  const older = lessonOf(`lesson: 1\ntitle: A\nstops: [${stop}]`);
  expect(older.stops[0]?.until).toEqual({ ran: 'kubectl get grep', literal: true });
  expect(signatureOf(older)).toEqual(signatureOf(lessonOf(`lesson: 1\nrules: 4\ntitle: A\nstops: [${stop}]`)));
});

it('an invented tag still runs for an earlier hand-in, and in a lesson of format 1 without rules', () => {
  const task = '{text: Run it., until: {pods: run=web, are: ready}, solution: [kubectl run web --image=nginx]}';
  const text = `lesson: 1\ntitle: Tags\nstops: [{name: Run, say: Done., tasks: [${task}]}]`;
  const today = lessonOf(text.replace('lesson: 1', 'lesson: 2'));
  const stops = [{ ms: 20_000, inputs: [typing(1, 'kubectl run web --image=someone/web:nope')] }];
  const work = { of: signatureOf(lessonOf(text)), stops };
  const rows = [
    rowOf(work, today),
    rowOf({ ...work, rules: 4 }, today),
    rowOf({ ...work, rules: 4 }, lessonOf(text)),
    rowOf({ ...work, rules: 4 }, lessonOf(`rules: 4\n${text}`)),
  ];
  expect(rows.map(({ points }) => points)).toEqual([[1], [0], [1], [0]]);
  expect(rows.flatMap(({ notes }) => notes)).toEqual([]);
});

it('new work from an earlier link is marked as it ran on the page, also against a lesson of today’s format', () => {
  const task = '{text: Run it., until: {pods: run=web, are: ready}, solution: [kubectl run web --image=nginx]}';
  const text = `lesson: 1\ntitle: Tags\nstops: [{name: Run, say: Done., tasks: [${task}]}]`;
  const today = lessonOf(text.replace('lesson: 1', 'lesson: 2'));
  const link = homeworkOf(today, 'tasks');
  const outcomes = [1, 2].map((format) => {
    const homework = readHomework(JSON.stringify({ ...link, lesson: { ...link.lesson, lesson: format } }));
    if ('problem' in homework) throw new Error(homework.problem);
    const student = new Student(homework).type('kubectl run web --image=someone/web:nope', 20);
    const { status } = student.history.cluster.get('Pod', 'default', 'web') as Pod;
    return { phase: status?.phase, work: student.handIn() };
  });
  expect(outcomes.map(({ phase, work }) => [phase, rowOf(work, today).points])).toEqual([
    ['Running', [1]],
    ['Pending', [0]],
  ]);
  const { work = {} } = outcomes[0] ?? {};
  expect(rowOf(work, lessonOf(text))).toMatchObject({ points: [1], notes: [] });
  // A student who edits the file gains nothing in a lesson that names its rules.
  expect(rowOf(work, lessonOf(`rules: 4\n${text}`)).points).toEqual([0]);
});
