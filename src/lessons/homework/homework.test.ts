import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../../scripts/lesson-files.ts';
import { isWithheld } from '../format/homework.ts';
import { variablesOf } from '../format/variation.ts';
import { readHomework } from '../read/read-homework.ts';
import { giveawaysOf, homeworkOf } from './homework.ts';
import { COMPLETE_EXAMPLE, lessonOf } from './test-example.ts';

const TELLING =
  /"(notes|right|misconception|evidence|cause|wrongFixes|unmet|succeeds)":|"(hints|solution|happens)":(?!\[\])/;

it('no built-in lesson has a solution, a hint or a right answer left as homework, and each can be read again', () => {
  for (const path of lessonPaths()) {
    const homework = homeworkOf(lessonAt(path));
    // The lesson itself may wait for a command.
    const stops = homework.lesson.stops.map(({ prepare: _, until: __, ...stop }) => stop);
    expect(JSON.stringify(stops), path).not.toMatch(TELLING);
    for (const { intro, tasks = [], goal } of stops)
      for (const { text, ...rest } of [...tasks, ...(goal ? [goal] : [])])
        for (const [, verb = ''] of JSON.stringify(rest).matchAll(/"ran":"(?:kubectl )?(\w+)/g))
          expect(`${intro} ${text}`.toLowerCase(), path).toContain(verb.toLowerCase());
    expect(readHomework(JSON.stringify(homework)), path).toEqual(homework);
  }
});

it('a condition stays only if it says no more than its task, and what only a solution uses is left out', () => {
  const text = COMPLETE_EXAMPLE.replace('files:', 'files:\n  fixed.yaml: "kind: Secret"')
    .replace('- kubectl set selector service shop app=shop', '- kubectl apply -f fixed.yaml -l $culprit')
    .replace('    intro: A colleague', '    let: { culprit: { objects: Service/shop, take: spec.selector.app } }\n$&');
  const { lesson } = homeworkOf(lessonOf(text));
  expect(JSON.stringify(lesson)).not.toMatch(/NodePort|fixed|Secret|culprit|matched no pod|sooner|Three replicas fit/);
  const [tasks, , goal] = lesson.stops;
  expect([...(tasks?.tasks ?? []), goal?.goal].map((one) => isWithheld(one?.until))).toEqual([false, true, false]);
  expect(JSON.stringify(homeworkOf(lessonOf(text), 'tasks'))).toContain('NodePort');
});

const FIX = `lesson: 1
title: Fix it
files: { broken-web.yaml: 'image: ngnix', web.yaml: 'image: SOLVED' }
stops:
  - name: Fix it
    edit: broken-web.yaml
    intro: INTRO
    tasks: [{ text: Make the pod ready., until: { pods: all, are: ready }, solution: [kubectl apply -f web.yaml] }]
`;
const filesWith = (text: string): string[] => Object.keys(homeworkOf(lessonOf(text)).lesson.files ?? {});

it.each(['broken-web.yaml', 'web.yaml.bak', 'my.web.yaml', 'old_web.yaml', '/tmp/web.yaml', 'http://a/web.yaml'])(
  "a solution's file stays out of homework that names %s",
  (name) => {
    expect(filesWith(FIX.replace('INTRO', `See ${name}.`))).toEqual(['broken-web.yaml']);
    expect(filesWith(FIX.replace('INTRO', `A.\n    prepare: [echo ${name}]`))).toEqual(['broken-web.yaml']);
  },
);

it.each(['web.yaml.', '`web.yaml`', './web.yaml', '~/web.yaml', '--filename=web.yaml'])('%s names the file', (name) => {
  expect(filesWith(FIX.replace('INTRO', `See ${name}`))).toEqual(['broken-web.yaml', 'web.yaml']);
});

it.each([
  ['Please fix the pod.', false],
  ['Look at the Deployment `fix`.', false],
  ['A.\n    prepare: [kubectl create namespace fix, echo fix]', false],
  ['Run `kubectl apply -f fix`.', true],
  ['Read the file `fix`.', true],
  ['Read ~/fix.', true],
  ['A.\n    prepare: [kubectl create configmap c --from-file=fix]', true],
])("a solution's file that is named like a word: %s", (intro, isGiven) => {
  const lesson = FIX.replaceAll(' web.yaml', ' fix').replace('INTRO', intro);
  expect(filesWith(lesson)).toEqual(['broken-web.yaml', ...(isGiven ? ['fix'] : [])]);
});

it('a word hands out a file that no solution uses only if it is written as code', () => {
  const lesson = FIX.replace('files: {', 'files: { answers: SOLVED,');
  expect(filesWith(lesson.replace('INTRO', 'Find the answers.'))).not.toContain('answers');
  expect(filesWith(lesson.replace('INTRO', 'Fill in `answers`.'))).toContain('answers');
});

it('a comment in a command hands out no file', () => {
  expect(filesWith(FIX.replace('INTRO', 'A.\n    prepare: ["true # web.yaml is the fix"]'))).toEqual([
    'broken-web.yaml',
  ]);
  expect(filesWith(FIX.replace('INTRO', `A.\n    prepare: ["echo 'a #1'; cat web.yaml"]`))).toContain('web.yaml');
});

it("the name of a step, or a later step's text, hands out no file", () => {
  expect(filesWith(`${FIX}  - { name: web.yaml, intro: You have written web.yaml., say: Well done. }`)).toEqual([
    'broken-web.yaml',
  ]);
});

it('the teacher is told when a later step plays a solution', () => {
  expect(giveawaysOf(lessonOf(FIX))).toEqual([]);
  expect(giveawaysOf(lessonOf(`${FIX}  - { name: Next, say: Next., prepare: [{ apply: web.yaml }] }`))).toEqual([
    { stop: 1, what: 'web.yaml' },
  ]);
});

it('values of `vary` that only a solution uses are left out, and the others are chosen as before', () => {
  const vary =
    'vary: { a: [u, v, w], b: [u, v, w], fix: [SOLVED], pair: [{ bad: p, good: SOLVED }, { bad: q, good: SOLVED }] }';
  const lesson = lessonOf(FIX.replace('INTRO', 'Look at $b and $bad.').replace('files:', `${vary}\nfiles:`));
  const homework = homeworkOf(lesson);
  expect(JSON.stringify(homework)).not.toContain('SOLVED');
  expect(readHomework(JSON.stringify(homework))).toEqual(homework);
  for (let seed = 0; seed < 20; seed++)
    expect(variablesOf(homework.lesson, seed)).toEqual({ ...variablesOf(lesson, seed), fix: 0, good: 0 });
});

it('a condition is withheld if its field says where to look', () => {
  const until = '{ objects: Pod, where: { spec.containers.0.readinessProbe: { exists: true } } }';
  const isHidden = (intro: string): boolean => {
    const { lesson } = homeworkOf(lessonOf(FIX.replace('{ pods: all, are: ready }', until).replace('INTRO', intro)));
    return isWithheld(lesson.stops[0]?.tasks?.[0]?.until);
  };
  expect(['It gets requests too early.', 'Add a `readinessProbe`.'].map(isHidden)).toEqual([true, false]);
});

it('what is no homework is called so', () => {
  const homework = homeworkOf(lessonOf(COMPLETE_EXAMPLE));
  for (const text of [
    '',
    '{}',
    'null',
    JSON.stringify({ ...homework, lesson: { ...homework.lesson, stops: [{ name: 3 }] } }),
  ])
    expect(readHomework(text)).toHaveProperty('problem');
});

it('the lab has feedback on every task, and its hints, but no answers', () => {
  const text = JSON.stringify(homeworkOf(lessonAt('src/lessons/course/lectures/architecture-lab.yaml'), 'hints'));
  expect(text).toContain('"hints":[{');
  expect(text).not.toMatch(/"any":\[\]|"right"|nodeName|systemctl start/);
  expect(readHomework(text)).not.toHaveProperty('problem');
});
