/** What format 1 has guessed from the sentences of a lesson. */
import { expect, it } from 'vitest';
import { isWithheld } from '../format/homework.ts';
import type { Stop } from '../format/lesson.ts';
import { filesHandedOutAt } from '../format/named-files.ts';
import { homeworkOf } from '../homework/homework.ts';
import { lessonOf } from '../homework/test-example.ts';
import { readHomework } from '../read/read-homework.ts';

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

it("the name of a stop, or a later stop's text, hands out no file", () => {
  expect(filesWith(`${FIX}  - { name: web.yaml, intro: You have written web.yaml., say: Well done. }`)).toEqual([
    'broken-web.yaml',
  ]);
});

it('a condition is withheld if its field says where to look', () => {
  const until = '{ objects: Pod, where: { spec.containers.0.readinessProbe: { exists: true } } }';
  const isHidden = (intro: string): boolean => {
    const { lesson } = homeworkOf(lessonOf(FIX.replace('{ pods: all, are: ready }', until).replace('INTRO', intro)));
    return isWithheld(lesson.stops[0]?.tasks?.[0]?.until);
  };
  expect(['It gets requests too early.', 'Add a `readinessProbe`.'].map(isHidden)).toEqual([true, false]);
});

it('a file that only a hint names is handed out, except in homework', () => {
  const text = FIX.replace('files: {', 'files: { help.yaml: a,').replace(
    'until:',
    'hints: [{ text: See help.yaml. }], until:',
  );
  const { files = {}, stops } = lessonOf(text);
  expect(filesHandedOutAt(files, stops[0] as Stop)).toEqual(['broken-web.yaml', 'help.yaml', 'web.yaml']);
  expect(filesWith(text)).toEqual(['broken-web.yaml']);
});

const SENTENCES = `lesson: 1
title: Old
stops:
  - name: Repair
    touch: true
    prepare: [kubectl create deployment web --image=nginx:1.27]
    intro: Drei Pods von web laufen mit 1.27.
    tasks:
      - text: Skaliere web mit kubectl auf 5.
        until: { objects: Deployment/web, where: { spec.replicas: 5, spec.minReadySeconds: 7 } }
        solution: [kubectl scale deployment web --replicas=5]
    say: Alle Anfragen kommen an.
`;

it('what the sentences mention becomes explicit, and reading the result again changes nothing', () => {
  const lesson = lessonOf(SENTENCES);
  expect(lesson.lesson).toBe(2);
  expect(lesson.stops[0]).toMatchObject({
    assumes: { intro: ['web', '1.27', 5, 3], say: ['requests'] },
    tasks: [{ told: ['web', '5'], touch: false }],
  });
  expect(lessonOf(JSON.stringify(lesson))).toEqual(lesson);
});

it('the lesson in an older link is upgraded too', () => {
  const tasks = [{ text: 'Apply web.yaml.', until: { pods: 'web' }, solution: [] }];
  const lesson = { lesson: 1, title: 'Old', files: { 'web.yaml': '' }, stops: [{ name: 'Apply', tasks }] };
  const link = { format: 'orrery-homework', version: 1, of: { title: 'Old', stops: '', setup: '' }, lesson };
  expect(readHomework(JSON.stringify(link))).toMatchObject({
    lesson: { lesson: 2, stops: [{ files: ['web.yaml'], tasks: [{ told: 'all' }] }] },
  });
});
