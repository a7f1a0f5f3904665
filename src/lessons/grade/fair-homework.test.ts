// @module-tag slow

import { expect, it } from 'vitest';
import { feedbackFilesOf } from '../homework/feedback.ts';
import { csvOf, type Row, rowsOf, withCorrections, withGrade } from '../homework/gradebook.ts';
import { beforeGoingTo, withLaterStops } from '../homework/hand-in.ts';
import { homeworkOf } from '../homework/homework.ts';
import { lessonOf } from '../homework/test-example.ts';
import { gradeOf } from './grade.ts';
import { Student } from './test-student.ts';

const lesson = lessonOf(`lesson: 2
title: Plugs
cluster: { workers: 1 }
stops:
  - name: Pull it
    view: idea/cluster
    touch: true
    question:
      ask: What does the node become?
      answers:
        - { text: Deleted, reply: Nobody deletes it., happens: { objects: Node/kind-worker, count: 0 } }
        - { text: Unknown, right: true, happens: { objects: Node/kind-worker } }
    tasks:
      - text: Pull the plug.
        points: 2
        until: { objects: Node/kind-worker, where: { status.conditions.Ready.status: Unknown } }
        solution: [break: { kind: node-power-off, target: kind-worker }]
  - name: Repair it
    touch: true
    prepare: [heal: all, break: { kind: component-crash, target: scheduler, stay: true }]
    tasks:
      - text: Run a pod.
        until: { pods: solo, are: ready }
        solution: ['kubectl run solo --image=nginx --overrides=''{"spec":{"nodeName":"kind-worker"}}''']
  - name: Theory
    question:
      ask: Who stores \`<objects>\`?
      points: 3
      answers: [{ text: etcd, right: true }, { text: kubelet }]
`);

function marked(...files: readonly object[]): Row[] {
  const rows = rowsOf(
    lesson,
    files.map((file, i) => ({ path: `${i}.json`, text: JSON.stringify(file) })),
  );
  return rows.map((row) => (row.work ? withGrade(row, lesson, gradeOf({ lesson, work: row.work })) : row));
}

const plug = { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } } as const;
const work = new Student(lesson).answer(1).touch(plug, 70).next().next().answer(0).handIn();

it('marks a question beside tasks, a plug and plain multiple choice, none of which the link gives away', () => {
  expect(marked(work)[0]).toMatchObject({ points: [1, 2, 0, 3], notes: [] });
  expect(JSON.stringify(homeworkOf(lesson))).not.toMatch(/right|Nobody|Ready|power-off|nodeName/);
});

it('a file cannot heal what the lesson has broken', () => {
  const cheat = new Student(lesson).next().touch({ act: 'heal' }).type('kubectl run solo --image=nginx', 60);
  expect(marked(cheat.handIn())[0]).toMatchObject({ points: [0, 0, 0, 0], grade: { ignored: 1 } });
});

it('a prediction from before a restart counts, and the CSV has it with the student ID', () => {
  const rows = marked({ ...work, studentId: '4711', earlier: { 0: { answer: 0, answerText: 'Deleted' } } });
  expect(rows[0]?.points).toEqual([0, 2, 0, 3]);
  const [head, line] = csvOf(lesson, rows).split('\r\n');
  expect(head).toMatch(/"Notes","Student ID","Answer 1","Answer 3"$/);
  expect(line).toMatch(/,4711,"Deleted","etcd"$/);
});

it('a student who goes back earns the skipped task, and keeps a later one that no longer works', () => {
  const pods = lessonOf(`lesson: 2
title: Pods
cluster: { workers: 1 }
stops:
  - name: First
    tasks: [{ text: Run a., until: { pods: a }, solution: [kubectl run a --image=nginx] }]
  - name: Second
    tasks: [{ text: Run b., until: { pods: b, are: new }, solution: [kubectl run b --image=nginx] }]
`);
  const whole = beforeGoingTo(new Student(pods).next().type('kubectl run b --image=nginx').handIn(), 0);
  expect(beforeGoingTo(whole, 0).versions).toHaveLength(1);
  const shown = new Student(pods).type('kubectl run a --image=nginx; kubectl run b --image=nginx').handIn();
  const doneIn = (file: object) =>
    rowsOf(pods, [{ path: 'a.json', text: JSON.stringify(file) }]).map(({ work, notes }) =>
      work ? gradeOf({ lesson: pods, work }).done : notes,
    )[0];
  const merged = withLaterStops(shown, whole);
  expect(doneIn(merged)).toEqual([true, true]);
  expect(doneIn({ ...merged, versions: undefined })).toEqual([true, false]);
  expect(doneIn({ ...merged, versions: [[null]] })).toEqual(['The file is damaged at versions.']);
});

it('namesakes with different IDs are two students, and one ID under two names is noted', () => {
  const blank = new Student(lesson).handIn();
  const rows = marked(
    { ...blank, studentId: '1' },
    { ...blank, studentId: '2' },
    { ...blank, student: 'Bo', studentId: '2' },
  );
  expect(rows.map(({ notes }) => notes.join())).toEqual([
    '',
    'The same student ID is in 2.json.',
    'The same student ID is in 1.json.',
  ]);
});

it('each student gets a sheet, with the solutions only on request, and nothing in it is markup', () => {
  const wrong = { ...work, student: '<b>Ada', earlier: { 0: { answer: 0 } } };
  const rows = marked(wrong, wrong);
  const sheets = feedbackFilesOf(lesson, rows, true);
  expect([...sheets.keys()]).toEqual(['b-Ada.html', 'b-Ada_2.html']);
  const [sheet = ''] = sheets.values();
  for (const part of ['5 of 7 points', 'Nobody deletes it.', 'The right answer:</b> Unknown', 'kubectl run solo'])
    expect(sheet).toContain(part);
  expect(sheet).not.toMatch(/<b>Ada|<objects>|\.json/);
  expect([...feedbackFilesOf(lesson, rows, false).values()].join()).not.toMatch(/Nobody deletes|Unknown|kubectl run/);
});

it('a sheet says what a failed task expected and what was found', () => {
  const shop = lessonOf(`lesson: 2
title: Shop
cluster: { workers: 1 }
stops:
  - name: Deploy
    tasks:
      - text: Run two replicas of nginx:1.27 as web.
        told: all
        until:
          - { objects: Deployment/web, where: { spec.replicas: { atLeast: 2 }, spec.template.spec.containers.0.image: 'nginx:1.27' } }
          - { pods: app=web, are: ready, count: 2.. }
        solution: [kubectl create deployment web --image=nginx:1.27 --replicas=2]
      - { text: Expose web., told: all, until: { objects: Service/web }, solution: [kubectl expose deployment web --port=80] }
`);
  const typed =
    'kubectl create deployment web --image=httpd --replicas=2; kubectl expose deployment web --port=80 --name=wbe';
  const text = JSON.stringify(new Student(shop).type(typed).handIn());
  const rows = rowsOf(shop, [{ path: 'a.json', text }]).map((row) =>
    withGrade(row, shop, gradeOf({ lesson: shop, work: JSON.parse(text) })),
  );
  const [sheet = ''] = feedbackFilesOf(shop, rows, false).values();
  expect([...sheet.matchAll(/<td>(.*?)<\/td><\/tr>/g)].map(([, cells]) => cells?.split('</td><td>'))).toEqual([
    ['✓ Deployment web: replicas', 'at least 2', '2'],
    ['✗ Deployment web: image', 'nginx:1.27', 'httpd'],
    ['✓ Ready pods (app=web)', 'at least 2', '2'],
    ['✗ Service web exists', 'yes', 'no. The cluster has Service/kubernetes, Service/wbe.'],
  ]);
});

it('a sheet names a wrong targetPort, the table a mistake that costs twice, and `k` is kubectl', () => {
  const ready = '{ pods: app=web, are: ready, count: 3 }';
  const shop = lessonOf(`lesson: 2
title: Shop
cluster: { workers: 2 }
stops:
  - name: All
    tasks:
      - { text: Run web., told: all, until: ${ready}, solution: [ls] }
      - { text: Expose web., told: all, until: { reaches: Service/default/web }, solution: [ls] }
      - { text: Drain a node., told: all, until: [${ready}, { ran: kubectl drain, contains: drained }], solution: [ls] }
`);
  const work = new Student(shop)
    .type('k create deployment web --image=nginx:1.27 --replicas=2')
    .type('k expose deployment web --type=NodePort --port=80 --target-port=8080')
    .type('k drain kind-worker --ignore-daemonsets')
    .handIn();
  const row = withGrade({ file: 'a.json', student: 'Ada', work, notes: [] }, shop, gradeOf({ lesson: shop, work }));
  expect(row.notes).toEqual([expect.stringMatching(/^Task 1.3 fails only .* task 1.1/)]);
  expect([...feedbackFilesOf(shop, [row], false).values()].join()).toMatch(/port 8080 of its pods.*targetPort/);
  expect(JSON.stringify(homeworkOf(shop))).not.toContain('"any":[]');
});

it('a teacher’s marks and comments count in the CSV and on the sheet', () => {
  const corrections = { '1.1': { points: 0.5, comment: 'Wrong <node>,\nsorry.' }, '2.1': { points: 9 } };
  const rows = marked(work).map((row) => withCorrections(row, lesson, corrections));
  const [head, line] = csvOf(lesson, rows).split('\r\n');
  expect(head).toMatch(/"Answer 3","Changed marks","Comments"$/);
  expect(line).toMatch(/^"Ada",5.5,7,79,1,0.5,1,3,/);
  expect(line).toContain('"Task 1.1: 0.5 instead of 2 | Task 2.1: 1 instead of 0","Task 1.1: Wrong <node>, sorry."');
  const [sheet] = feedbackFilesOf(lesson, rows, true).values();
  for (const part of ['5.5 of 7 points', 'from 2 to 0.5', 'Wrong &#60;node&#62;']) expect(sheet).toContain(part);
});

it('neither the CSV nor a feedback sheet shows a variable', () => {
  const varied = lessonOf(`lesson: 2
title: Names
vary: { app: [books, games] }
stops:
  - name: About $app
    question: { ask: Which app?, answers: [{ text: It is $app, right: true }, { text: None }] }
  - name: Not reached
    let: { node: { objects: Node, take: metadata.name } }
    question: { ask: Is $app on $node?, answers: [{ text: It is, right: true }, { text: It is not }] }
`);
  const work = new Student(varied).answer(0).handIn();
  const rows = rowsOf(varied, [{ path: 'a.json', text: JSON.stringify(work) }]).map((row) =>
    withGrade(row, varied, gradeOf({ lesson: varied, work })),
  );
  const [sheet] = feedbackFilesOf(varied, rows, true).values();
  expect(csvOf(varied, rows)).toMatch(/It is (books|games)/);
  expect(sheet).toMatch(/Is (books|games) on ‹node›/);
  expect(sheet).not.toContain('$');
});
