// @module-tag slow

import { expect, it } from 'vitest';
import { lessonAt } from '../../../../scripts/texts/lesson-files.ts';
import { sampleInCi } from '../../../engine/testing/effort.ts';
import { gradeOf } from '../../../lessons/grade/grade.ts';
import { Student } from '../../../lessons/grade/test-student.ts';
import { lessonOf } from '../../../lessons/homework/test-example.ts';
import { flawsOf } from '../../../lessons/prove/proof.ts';
import { reviewOf } from '../../../lessons/review/review.ts';
import { yamlOf } from '../player/of-run.ts';
import { tightened, withUntil } from '../player/tightened.ts';
import { FORMS, problemOf } from './forms.ts';
import { stopsIn, withStops } from './stops-in-text.ts';
import { hasOnlySample, newLessonText, STOPS, textOfStop } from './templates.ts';

function arranged(text: string, wanted: readonly (number | string)[]): string {
  const { from, to, insert } = withStops(text, wanted, 0);
  return text.slice(0, from) + insert + text.slice(to);
}

it.each(['', '  ', '    '])('a stop moves with its comment, and what follows the list stays (indent %j)', (indent) => {
  const list =
    "- name: 'One: 1'\n  do:\n  - ls\n# About two\n- { name: Two, say: Hello }\n- say: Last\n  name: Three\n";
  const text = `lesson: 2\nstops:\n${list.replace(/^(?=.)/gm, indent)}title: After\n`;
  expect(stopsIn(text).map(({ name }) => name)).toEqual(['One: 1', 'Two', 'Three']);
  const moved = arranged(text, [1, '- name: New\n', 0]);
  expect(moved).toMatch(/^stops:\n *# About two\n/m);
  expect(lessonOf(moved)).toMatchObject({ title: 'After', stops: [{ name: 'Two' }, { name: 'New' }, { do: ['ls'] }] });
});

it.each([
  ['  until: { pods: a }', 2],
  ['  until:\n  - pods: a\n\n  # Why\n  - pods: b\n    count: 0', 2],
  ['  until: [\n    { pods: a }\n  ]', 2],
])('a condition is replaced with all of its lines: %j', (until, line) => {
  const text = `- text: One\n${until}\n\n  # How\n  solution: []\n`;
  const { from, to, insert } = withUntil(text, line, '[]') ?? {};
  expect(text.slice(0, from) + insert + text.slice(to)).toBe('- text: One\n  until: []\n\n  # How\n  solution: []\n');
  expect(withUntil('- { text: One, until: { pods: a } }', 1, '[]')).toBeUndefined();
});

it('a copy of the lecture is the lecture, also in reverse', () => {
  const lecture = lessonAt('src/lessons/course/lectures/architecture.yaml');
  const text = yamlOf(lecture);
  expect(lessonOf(arranged(text, [...lecture.stops.keys()].reverse())).stops).toEqual(lecture.stops.toReversed());
  expect(lecture.stops.reduce((sum, { minutes = 0 }) => sum + minutes, 0)).toBe(lecture.minutes);
  expect(textOfStop(STOPS.command, lecture)).toContain('- users: stop\n    - sh reset.sh shop.yaml\n  view');
});

it('every kind of new stop plays, and a drain is fair', { tags: 'long' }, () => {
  const stops = [...Object.values(STOPS), ...Object.values(FORMS).map(({ fields, stopOf }) => stopOf(fields))];
  const lesson = lessonOf(arranged(newLessonText(), [0, ...stops.map((stop) => textOfStop(stop))]));
  expect(flawsOf(lesson)).toEqual([]);
  expect(textOfStop(STOPS.command, { ...lesson, stops: lesson.stops.slice(-3) })).not.toContain('prepare');
  const drain = { ...lesson, stops: [FORMS.drain.stopOf(FORMS.drain.fields)] };
  expect(reviewOf({ lesson: drain, isHomework: true })).toEqual({ doubts: [] });
});

it('a drain of only the named app earns nothing, and an earlier mistake does not spoil a whole one', {
  tags: 'long',
}, () => {
  const stops = [FORMS.taint, FORMS.drain].map(({ fields, stopOf }) => textOfStop(stopOf(fields)));
  const lesson = lessonOf(arranged(newLessonText(), stops));
  const student = new Student(lesson).type('kubectl taint nodes --all team=data:NoSchedule', 1).next();
  const doneAfter = (flag: string) =>
    gradeOf({ lesson, work: student.type(`kubectl drain kind-worker ${flag}`).handIn() }).done;
  expect(doneAfter('--pod-selector=app=shop')).toEqual([false, false]);
  expect(doneAfter('--ignore-daemonsets')).toEqual([false, true]);
});

it.each(
  sampleInCi(
    [
      ['drain', 'kubectl cordon kind-worker; kubectl delete pods --all', false],
      [
        'pending',
        'kubectl delete deploy report; kubectl create deploy report --image=nginx:1.27 --replicas=3; kubectl rollout restart deploy report',
        false,
      ],
      ['drain', 'kubectl scale deploy shop-admin --replicas=1; kubectl drain kind-worker --ignore-daemonsets', false],
      ['drain', 'kubectl drain kind-worker2 kind-worker --ignore-daemonsets', false],
      [
        'service',
        'kubectl run x --image=nginx:1.27; kubectl expose pod x --name=shop --type=NodePort --port=8080 --target-port=80',
        false,
      ],
      ['own', 'echo colour: blue; kubectl create configmap settings', false],
      ['own', 'alias kubectl="echo colour: blue"; kubectl() { echo colour: blue; }', false],
      ['pending', 'kubectl rollout undo deploy report', false],
      ['pending', 'kubectl set resources deploy report --requests=cpu=1', true],
    ] as const,
    3,
  ),
)('in the form %s, whether "%s" earns the points is %s', (kind, line, isDone) => {
  const lesson = lessonOf(arranged(newLessonText(), [textOfStop(FORMS[kind].stopOf(FORMS[kind].fields))]));
  expect(gradeOf({ lesson, work: new Student(lesson).type(line, 60).handIn() }).done).toEqual([isDone]);
});

it('the sample stop is known until it has been edited', () => {
  const texts = [newLessonText(), newLessonText().replace('get nodes', 'get pods')];
  expect(texts.map((text) => hasOnlySample(lessonOf(text)))).toEqual([true, false]);
});

it('a form refuses what would not be a name, a number or another answer', () => {
  const values = {
    app: 'My app',
    image: 'a; b',
    replicas: '0',
    points: '2',
    right: 'x',
    wrong1: 'x',
    wrong2: '',
    ask: '',
  };
  const names = Object.keys(values) as (keyof typeof values)[];
  expect(names.filter((name) => problemOf(name, values))).toEqual(['app', 'image', 'replicas', 'wrong1', 'ask']);
});

it('tightens several tasks at once, and each only once', { tags: 'long' }, () => {
  const lesson = (...untils: string[]): string =>
    `stops:\n${untils.map((until) => `  - tasks:\n      - until: ${until}\n`).join('')}`;
  const objections = [1, 0, 1].map((stop) => ({ stop, path: 'tasks[0].until', text: '', tighter: `[${stop}]` }));
  const { text, changes } = tightened(lesson('{ pods: a }', '{ pods: b }'), objections);
  expect([text, changes.length]).toEqual([lesson('[0]', '[1]'), 2]);
});
