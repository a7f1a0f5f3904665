import { expect, it } from 'vitest';
import { lessonAt, lessonPaths } from '../../../scripts/texts/lesson-files.ts';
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

it('a condition stays only if its task has told all of it, and what only a solution uses is left out', () => {
  const text = COMPLETE_EXAMPLE.replace('files:', 'files:\n  fixed.yaml: "kind: Secret"')
    .replace('- kubectl set selector service shop app=shop', '- kubectl apply -f fixed.yaml -l $culprit')
    .replace('    intro: A colleague', '    let: { culprit: { objects: Service/shop, take: spec.selector.app } }\n$&');
  const { lesson } = homeworkOf(lessonOf(text));
  expect(JSON.stringify(lesson)).not.toMatch(/NodePort|fixed|Secret|culprit|matched no pod|sooner|Three replicas fit/);
  const [tasks, , goal] = lesson.stops;
  expect([...(tasks?.tasks ?? []), goal?.goal].map((one) => isWithheld(one?.until))).toEqual([false, true, false]);
  expect(JSON.stringify(homeworkOf(lessonOf(text), 'tasks'))).toContain('NodePort');
});

const FIX = `lesson: 2
title: Fix it
files: { broken-web.yaml: 'image: ngnix', web.yaml: 'image: SOLVED' }
stops:
  - name: Fix it
    edit: broken-web.yaml
    intro: INTRO
    tasks: [{ text: Make the pod ready., until: { pods: all, are: ready }, solution: [kubectl apply -f web.yaml] }]
`;
const filesWith = (text: string): string[] => Object.keys(homeworkOf(lessonOf(text)).lesson.files ?? {});

it('a student gets the files that a stop lists, and none that only a task or a solution needs', () => {
  expect(filesWith(FIX.replace('INTRO', 'See web.yaml.'))).toEqual(['broken-web.yaml']);
  expect(filesWith(FIX.replace('until:', 'files: [web.yaml], until:'))).toEqual(['broken-web.yaml']);
  expect(filesWith(FIX.replace('INTRO', 'A.\n    files: [web.yaml]'))).toEqual(['broken-web.yaml', 'web.yaml']);
  expect(() => filesWith(FIX.replace('INTRO', 'A.\n    files: [other.yaml]'))).toThrow('no file named "other.yaml"');
});

it('a comment in a command hands out no file', () => {
  expect(filesWith(FIX.replace('INTRO', 'A.\n    prepare: ["true # web.yaml is the fix"]'))).toEqual([
    'broken-web.yaml',
  ]);
  expect(filesWith(FIX.replace('INTRO', `A.\n    prepare: ["echo 'a #1'; cat web.yaml"]`))).toContain('web.yaml');
});

it('the teacher is told when a later stop plays a solution', () => {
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
