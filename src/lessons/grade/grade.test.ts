// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Run } from '../../model/runs/run.ts';
import { open } from '../../runs/saving/test-runs.ts';
import type { HandIn } from '../format/homework.ts';
import type { Lesson, Question } from '../format/lesson.ts';
import { csvOf, rowsOf, withGrade } from '../homework/gradebook.ts';
import { COMPLETE_EXAMPLE, EXAMPLE, lessonOf } from '../homework/test-example.ts';
import { flawsOf } from '../prove/proof.ts';
import { gradeOf } from './grade.ts';
import { Student } from './test-student.ts';

type Answers = Question['answers'];

const lesson = lessonOf(COMPLETE_EXAMPLE);

const deploy = (): Student =>
  new Student(lesson)
    .edit('shop.yaml', (text) => text.replace('replicas: 1', 'replicas: 3'))
    .type('kubectl apply -f shop.yaml')
    .type('kubectl create service nodeport shop --tcp=80:80', 3);

/** A student's options hide the names of the images that only the solutions use. */
function digestAsStudent(run: Run, { history }: Student): string {
  const { namedImages } = history.cluster.options;
  return open({ ...run, options: { ...run.options, namedImages } }).player.cluster.digest();
}

/** The row of a file, marked. */
function rowOf(file: object, of = lesson) {
  const [row] = rowsOf(of, [{ path: 'a.json', text: JSON.stringify(file) }]);
  return row?.work ? withGrade(row, of, gradeOf({ lesson: of, work: row.work })) : row;
}

const unfixed = deploy().next().answer(0).next().type('kubectl get pods', 5).handIn();
const withLastStop = (stop: object): object => ({ ...unfixed, stops: [...unfixed.stops.slice(0, 2), stop] });

it('the complete example of the manual passes the check', () => {
  expect(flawsOf(lesson)).toEqual([]);
});

it('marks tasks, a question and a goal, and gives the run that the student had', () => {
  const student = deploy().next().answer(1).next().type('kubectl set selector service shop app=shop', 1);
  const { done, run, ignored } = gradeOf({ lesson, work: student.handIn(), withRun: true });
  // The student handed in a second after the fix, before the goal had lasted.
  expect([done, ignored]).toEqual([[true, true, true, true], 0]);
  expect(run && digestAsStudent(run, student)).toBe(student.history.cluster.digest());
  expect(rowOf(unfixed)).toMatchObject({ points: [2, 1, 0, 0], notes: [] });
});

it('a task that was done stays done, and work that ends early earns what was reached', () => {
  const work = deploy().type('kubectl delete deployment shop').handIn();
  expect(rowOf(work)?.points).toEqual([2, 1, 0, 0]);
});

it('an edited file gains nothing', () => {
  const claims = { score: 5, done: [true, true, true, true], cluster: { workers: 9 }, seed: 5, lesson: { stops: [] } };
  expect(rowOf({ ...withLastStop({ ms: 30_000, prepare: [], marks: [{ isDone: true }] }), ...claims })?.points).toEqual(
    [2, 1, 0, 0],
  );
  const fix = 'kubectl set selector service shop app=shop\n';
  const inputs = [
    { ms: 0, act: 'stopAsking', terminal: '1' },
    { ms: 0, act: 'ask', users: { to: 'Service/default/kubernetes' } },
    { ms: 0, terminal: 'lesson', type: fix },
    { ms: 0, terminal: 'lesson-files', type: fix },
    { ms: 0, save: `x; ${fix}`, text: '' },
  ];
  expect(rowOf(withLastStop({ ms: 30_000, inputs }))).toMatchObject({
    points: [2, 1, 0, 0],
    notes: ['5 actions that the page does not offer were ignored.'],
  });
  const placed = {
    ...unfixed,
    names: { 'node Pod/default/shop': { 0: 'kind-worker' }, 'name Pod/default/x': { 0: 'a b' } },
  };
  expect(rowsOf(lesson, [{ path: 'a', text: JSON.stringify(placed) }])[0]?.work?.names).toEqual({});
});

it('a file that only the solution uses is not there in the replay either', () => {
  const text = COMPLETE_EXAMPLE.replace(
    'files:',
    `files:\n  done.yaml: '{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {type: NodePort, selector: {app: shop}, ports: [{port: 80}]}}'`,
  );
  const withFile = lessonOf(text.replace(/kubectl expose .*/, 'kubectl apply -f done.yaml'));
  expect(rowOf(new Student(withFile).type('kubectl apply -f done.yaml').handIn(), withFile)?.points).toEqual([
    0, 0, 0, 0,
  ]);
});

it('the actions of a stop cannot be skipped, and a lesson that varies is marked with the seed of the student', () => {
  const varied = lessonOf(`lesson: 2
title: Varied
cluster: { workers: 1 }
vary: { app: [shop, blog, wiki, chat] }
stops:
  - name: Gone
    prepare: [kubectl create configmap $app]
    do: [kubectl delete configmap $app]
  - name: Back
    tasks: [{ text: Create $app again., until: { objects: ConfigMap/$app }, solution: [kubectl create configmap $app] }]
`);
  const student = new Student(varied, 7).answer(0).next();
  const work = student.type(`kubectl create configmap ${student.visits[0]?.names.app}`).handIn();
  expect(rowOf(work, varied)?.points).toEqual([1]);
  expect(rowOf({ ...work, stops: [{ isPlayed: false }, { ms: 1_000 }] }, varied)?.points).toEqual([0]);
});

it('a stop that the student has made impossible ends the replay with a note', () => {
  const work = new Student(lesson).type('kubectl get pods').handIn();
  expect(rowOf({ ...work, stops: [...work.stops, { answer: 1 }, {}] })).toMatchObject({
    points: [0, 0, 1, 0],
    notes: [expect.stringMatching(/^Step 3 cannot be prepared/)],
  });
});

it('damaged files, and those of other lessons, are rows that say so', () => {
  const text = JSON.stringify(unfixed);
  const texts = {
    'a empty': '',
    'b cut': text.slice(0, 200),
    'c foreign': 'kind: Pod',
    'd run': '{"format":"orrery-run"}',
    'e later': text.replace('"version":1', '"version":2'),
    'f field': JSON.stringify(withLastStop({ inputs: [null] })),
    'g other': JSON.stringify(new Student(lessonOf(EXAMPLE)).handIn()),
  };
  const rows = rowsOf(
    lesson,
    Object.entries(texts).map(([path, text]) => ({ path, text })),
  );
  expect(rows.map(({ work, notes }) => work ?? notes.join())).toEqual([
    'The file is empty.',
    'The file is damaged or cut off.',
    'This is not a file from “Hand in”.',
    'This is a saved run, not a file from “Hand in”.',
    'The file is from a later version of Orrery.',
    'The file is damaged at stops[2].inputs[0].ms.',
    'The file is for another lesson: “Who brings a pod back?”.',
  ]);
  expect(rows[1]?.student).toBe('Ada');
});

it('a corrected lesson still marks its homework, and a copied file is noticed', () => {
  const files = ['Ada', 'Bob'].map((student) => ({ path: student, text: JSON.stringify({ ...unfixed, student }) }));
  const corrected = lessonOf(
    COMPLETE_EXAMPLE.replace('Open a shop', 'Opening a shop').replace('count: 3 }', 'count: 3.. }'),
  );
  expect(rowsOf(corrected, files).map(({ work, notes }) => [work?.student, notes])).toEqual([
    ['Ada', ['Possible copy: it begins with the same keystrokes and timing as Bob.']],
    ['Bob', ['Possible copy: it begins with the same keystrokes and timing as Ada.']],
  ]);
});

it.each([
  ['cpu: 500m', 'cpu: 1500m', /files or actions have changed/],
  ['asked: 8', 'asked: 7', /files or actions have changed/],
  ['name: More customers', 'name: Growth', /names or the order of the steps/],
])('changing %s to %s after handing out gives a note', (before, after, note) => {
  const changed = lessonOf(COMPLETE_EXAMPLE.replace(before, after));
  expect(rowsOf(changed, [{ path: 'a', text: JSON.stringify(unfixed) }])[0]?.notes).toEqual([
    expect.stringMatching(note),
  ]);
});

it('a hand-in without the hash of the files gets a note if its replay shows that they differ', () => {
  const old = JSON.parse(readFileSync('src/testing/testdata/released/dbdfc09f/open-a-shop.hand-in.json', 'utf8'));
  expect(rowOf(old, lessonOf(COMPLETE_EXAMPLE.replace('cpu: 500m', 'cpu: 1500m')))).toMatchObject({
    points: [0, 1, 0, 1],
    notes: [expect.stringMatching(/name shop-58b957c9b6-7zf7s, which the replay never creates/)],
  });
});

it('an answer is marked by its text when the order has changed, and by its position when it was reworded', () => {
  const withAnswers = (change: (answers: Answers) => Answers): Lesson => ({
    ...lesson,
    stops: lesson.stops.map(({ question, ...stop }) =>
      question ? { ...stop, question: { ...question, answers: change(question.answers) } } : stop,
    ),
  });
  const marked = (of: Lesson) => rowOf(unfixed, of);
  expect(marked(lesson)?.points?.[2]).toBe(0);
  const rightFirst = withAnswers((answers) => answers.toSorted((a, b) => Number(!a.right) - Number(!b.right)));
  expect(marked(rightFirst)).toMatchObject({ points: [2, 1, 0, 0], notes: [] });
  expect(marked(withAnswers((answers) => answers.map((one) => ({ ...one, text: `${one.text}!` }))))?.notes).toEqual([
    'The answer that was chosen in step 2 has been reworded, so it was marked by its position.',
  ]);
});

it('names stay text in the CSV', () => {
  const names = ['=1+1', '+49', '-x', '@a', '007', 'Mar 1', 'true', 'O"Neil, Zoë', 'a;=1', '\t=A1\r\nx', '李'];
  const files = names.map((student, i) => ({
    path: `f${i}`,
    text: JSON.stringify({ ...unfixed, stops: [], student } satisfies HandIn),
  }));
  const rows = rowsOf(lesson, files).map((row) => ({ ...row, points: [2, 0, 1, 0] }));
  const [head, ...lines] = csvOf(lesson, rows).trimEnd().split('\r\n');
  expect(head).toBe(
    '\ufeff"Student","Points","Out of","Percent","Task 1.1","Task 1.2","Question 2","Goal 3","File","Notes","Student ID","Answer 2"',
  );
  expect(lines.map((line) => line.split(',3,5,60,2,0,1,0,')[0])).toEqual(
    ["'=1+1", "'+49", "'-x", "'@a", "'007", "'Mar 1", "'true", 'O""Neil, Zoë', "a;'=1", "'=A1 x", '李'].map(
      (cell) => `"${cell}"`,
    ),
  );
});

it("marks an operator by what the student's own code did, and the saved run plays it again", { tags: 'long' }, () => {
  const site = { apiVersion: 'example.com/v1', kind: 'Website', metadata: { name: 'blog' }, spec: { replicas: 2 } };
  const task = {
    text: 'Give the Deployment as many replicas as its Website asks for.',
    until: { objects: 'Website/blog', where: { 'status.ready': 2 } },
    solution: ["sed -i 's/replicas: 1,/replicas: parent.spec.replicas,/' code.yaml", 'kubectl apply -f code.yaml'],
  };
  const homework = lessonOf(
    JSON.stringify({
      lesson: 2,
      title: 'An operator',
      cluster: { workers: 1 },
      files: { 'code.yaml': readFileSync('src/model/operator.yaml', 'utf8').replace('parent.spec.replicas', '1') },
      stops: [
        {
          name: 'Fix it',
          edit: 'code.yaml',
          prepare: [{ apply: 'code.yaml' }, { apply: JSON.stringify(site) }],
          tasks: [task],
        },
      ],
    }),
  );
  const writing = (replicas: string): Student =>
    new Student(homework)
      .edit('code.yaml', (text) => text.replace('replicas: 1,', `replicas: ${replicas},`))
      .type('kubectl apply -f code.yaml', 20);
  const student = writing('parent.spec.replicas');
  const { done, run } = gradeOf({ lesson: homework, work: student.handIn(), withRun: true });
  expect(done).toEqual([true]);
  expect(run && digestAsStudent(run, student)).toBe(student.history.cluster.digest());
  expect(rowOf(writing('(() => { for (;;); })()').handIn(), homework)?.points).toEqual([0]);
});
