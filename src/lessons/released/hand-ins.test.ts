// @module-tag slow

/** The hand-ins of earlier releases are marked by today's rules, and the teacher is told what that costs. */

import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { loadAllParts } from '../../engine/parts.ts';
import type { HandIn, StudentInput } from '../format/homework.ts';
import { type Lesson, MARKING_RULES } from '../format/lesson.ts';
import { gradeOf } from '../grade/grade.ts';
import { Student } from '../grade/test-student.ts';
import { csvOf, type Row, rowsOf, withCorrections, withGrade } from '../homework/gradebook.ts';
import { withLaterStops } from '../homework/hand-in.ts';
import { homeworkOf, signatureOf } from '../homework/homework.ts';
import { lessonOf } from '../homework/test-example.ts';
import { clusterFor, flawsInPlay } from '../prove/proof.ts';
import { readLesson } from '../read/read.ts';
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

const lostIn = ({ lost = [] }: Row): string[] => lost.map(({ item }) => item.label);

beforeAll(loadAllParts);

it.each<[string, Partial<HandIn>, string[]]>([
  ['dbdfc09f, which has no ticks', { of: FIRST_SIGNATURE }, ['1.1', '1.2']],
  ['17140cd0, whose page showed no tick', { ticks: { '1.1': false, '1.2': false } }, []],
  ['c8ab79a5, whose page ticked off the echo and the dry run', { ticks: { '1.1': true, '1.2': true } }, ['1.1', '1.2']],
  ['1.1.0, whose page ticked off the dry run', { rules: 4, ticks: { '1.1': false, '1.2': true } }, ['1.2']],
  ['today', { rules: MARKING_RULES }, []],
])('a hand-in of %s gets the same marks, and its lost tasks are flagged', (_, fields, lost) => {
  const row = rowOf(fields);
  expect([row.points, lostIn(row)]).toEqual([[0, 0, 1, 0, 0, 0, 1], lost]);
});

it('the CSV gives the reason for a lost task until the teacher has decided, and a stored mark stands', () => {
  const row = rowOf({ stops: [TASKS], ticks: { '1.1': true, '1.2': false } });
  const note =
    /Task 1\.1 was ticked off for the student, but fails under today’s rules\. .*kubectl create configmap.*“echo”/;
  expect(row.notes).toEqual([]);
  expect(csvOf(LESSON, [row])).toMatch(note);
  expect(csvOf(LESSON, [withCorrections(row, LESSON, { '1.1': { comment: 'Hm.' } })])).toMatch(note);
  for (const points of [0, 0.5, 1]) {
    const decided = withCorrections(row, LESSON, { '1.1': { points } });
    expect(decided.points?.[0]).toBe(points);
    expect(csvOf(LESSON, [decided])).not.toMatch(note);
  }
});

it('a tick in a file of today is not blamed on the rules', () => {
  const row = rowOf({ rules: MARKING_RULES, stops: [TASKS], ticks: { '1.1': true } });
  expect([lostIn(row), row.notes]).toEqual([[], [expect.stringContaining('does not meet this lesson’s conditions')]]);
  expect(rowOf({ rules: MARKING_RULES + 1 }).notes).toEqual(['The file is from a later version of Orrery.']);
});

it('new work records its rules, and work that was begun earlier stays an earlier hand-in', () => {
  const work = new Student(LESSON).type('echo kubectl create configmap', 2).handIn();
  expect([work.rules, rowOf(work).points?.[0]]).toEqual([MARKING_RULES, 0]);
  expect(withLaterStops(work, { ...work, rules: undefined }).rules).toBeUndefined();
});

const lessonWith = (task: object): Lesson =>
  lessonOf(JSON.stringify({ lesson: 2, title: 'A', stops: [{ name: 'A', tasks: [{ text: 'Do it.', ...task }] }] }));
const CREATE = 'kubectl create configmap menu';

it.each([
  [CREATE, CREATE, 1],
  [CREATE, `${CREATE} --dry-run=client -o yaml | kubectl apply -f -`, 1],
  [CREATE, `${CREATE} --dry-run=client`, 0],
  [CREATE, `${CREATE} --dry-run=server -o name`, 0],
  [CREATE, 'echo configmap/menu', 0],
  [`${CREATE} --dry-run=client -o name`, `${CREATE} -o name --dry-run=client`, 1],
])('"output" with the solution %s gives %s %i points', (solution, line, points) => {
  const lesson = lessonWith({ until: { output: 'configmap/menu' }, solution: [solution] });
  expect(rowOf(new Student(lesson).type(line, 2).handIn(), lesson).points).toEqual([points]);
});

it.each<[object, string, number]>([
  [{ ran: 'cat' }, 'cat .kube/config', 1],
  [{ ran: 'cat' }, 'cat missing', 0],
  [{ ran: 'curl' }, 'curl -sS localhost:1', 0],
  [{ ran: 'cat', contains: 'clusters' }, 'cat clusters', 0],
  [{ any: [[{ ran: 'ls' }], { ran: 'cat' }] }, 'ls missing; cat missing', 0],
  [{ any: [[{ ran: 'ls' }], { ran: 'cat' }] }, 'ls', 1],
  [{ ran: 'cat', contains: 'No such file' }, 'cat missing', 1],
  [{ ran: 'cat', strict: false }, 'cat missing', 1],
  [[{ ran: 'ls' }, { ran: 'cat', count: 0 }], 'cat missing; ls', 0],
  [{ ran: 'kubectl create configmap' }, `${CREATE} --dry-run=client -o yaml`, 0],
  [{ ran: 'kubectl create configmap' }, 'kubectl create configmap --help', 0],
])('a task with %j gives %s %i points', (until, line, points) => {
  const lesson = lessonWith({ until, solution: ['ls; cat .kube/config'] });
  expect(rowOf(new Student(lesson).type(line, 2).handIn(), lesson).points).toEqual([points]);
});

it.each([
  ['kubectl create deployment web --image=nginx --dry-run=client -o yaml', 1],
  ['kubectl create deployment --help', 0],
  ['echo kubectl create deployment kind: Deployment', 0],
])('where an older lesson’s solution is a dry run, %s gets %i', (line, points) => {
  const lesson = lessonOf(readFileSync(`${FOLDER}dbdfc09f-dry-run.lesson.yaml`, 'utf8'));
  expect(rowOf(new Student(lesson).type(line, 2).handIn(), lesson).points).toEqual([points]);
});

it.each([
  ['kubectl get nodes | grep worker', 'kubectl get grep'],
  ['ls ~/.kube', 'ls ~/.kube'],
  [`${CREATE} --dry-run=client`, 'kubectl create'],
])('an older stop that types %s still ends on "ran: %s", and keeps its signature', (line, ran) => {
  const textOf = (lesson: number, more = {}): string =>
    JSON.stringify({ lesson, title: 'A', stops: [{ name: 'A', do: [line], until: { ran, ...more } }] });
  for (const older of [textOf(1), textOf(2, { literal: true })].map((text) => lessonOf(text))) {
    expect(flawsInPlay(older, clusterFor(older), [])).toEqual([]);
    expect(signatureOf(older)).toEqual(signatureOf(lessonOf(textOf(2))));
  }
});

it('removed options give a note with their line, in a file, and nothing in a link', () => {
  const text = `lesson: 2
rules: 4
marking: strict
title: A
stops:
  - name: A
    until: { writes: Namespace/default, count: 0, fromFirstLook: true }
  - name: B
    goal:
      text: Fix it.
      countsScripts: true
      also: { any: [{ pods: all, literal: true }, { pods: web }] }
      hints: [{ text: One. }, { text: Two. }, { text: Three. }]
      solution: [kubectl get pods]
`;
  const read = readLesson(text);
  if ('mistakes' in read) throw new Error(read.mistakes[0]?.message);
  expect(read.notes.map(({ line, what }) => [line, /^"(\w+)" has been removed/.exec(what)?.[1]])).toEqual([
    [2, 'rules'],
    [7, 'fromFirstLook'],
    [11, 'countsScripts'],
    [12, 'literal'],
  ]);
  const link = homeworkOf(read.lesson, 'tasks');
  expect(readHomework(JSON.stringify({ ...link, lesson: { ...link.lesson, rules: 4 } }))).toMatchObject({
    of: link.of,
  });
});

it('an earlier hand-in loses a task whose invented image no longer runs, and is told why', () => {
  const lesson = lessonWith({ until: { pods: 'run=web', are: 'ready' }, solution: ['kubectl run web --image=nginx'] });
  const stops = [{ ms: 20_000, inputs: [typing(1, 'kubectl run web --image=someone/web:nope')] }];
  const { points, lost } = rowOf({ of: signatureOf(lesson), stops }, lesson);
  expect([points, lost]).toMatchObject([
    [0],
    [{ wasTicked: false, note: expect.stringContaining('someone/web:nope') }],
  ]);
});
