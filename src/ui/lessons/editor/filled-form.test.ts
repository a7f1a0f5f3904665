import { expect, it } from 'vitest';
import { numberedHeadingAt } from '../../../lessons/homework/homework-text.ts';
import { type Fields, fieldsIn } from './fields-in-text.ts';
import { type FilledForm, filledFormOf, refilled } from './filled-form.ts';
import { FORMS, type FormKind, type Values } from './forms.ts';
import { textOfStop } from './templates.ts';

const OTHER: Fields = {
  app: 'my-wiki',
  image: 'httpd:2.4',
  replicas: '2',
  node: 'n3',
  key: 'a.io/b',
  check: 'echo "a"',
  points: '7',
};
const written = (kind: FormKind, values: Values): Fields => fieldsIn(textOfStop(FORMS[kind].stopOf(values))) ?? {};

it.each((Object.keys(FORMS) as FormKind[]).filter((kind) => written(kind, FORMS[kind].fields).tasks))(
  'a task of the form %s is read back and changed',
  (kind) => {
    const { fields } = FORMS[kind];
    const values = Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, OTHER[name] ?? value]));
    const stop = written(kind, values);
    expect(filledFormOf(stop)).toEqual({ kind, values });
    expect({ ...stop, ...refilled(stop, { kind, values }, fields) }).toEqual(written(kind, fields));
  },
);

it('keeps the teacher’s own words and commands, and has no form for their own conditions', () => {
  const { tasks: [task] = [], prepare = [] } = FORMS.scale.stopOf(FORMS.scale.fields);
  const stop = { name: 'Sale', prepare: [...prepare, 'ls'], tasks: [{ ...task, text: 'Give `shop` 5 pods.' }] };
  expect(refilled(stop, filledFormOf(stop) as FilledForm, { ...FORMS.scale.fields, replicas: '6' })).toMatchObject({
    ...stop,
    tasks: [{ text: 'Give `shop` 6 pods.' }],
  });
  expect(filledFormOf({ tasks: [{ ...task, until: { pods: 'all' } }] })).toBeUndefined();
});

it.each([
  ['Run `nginx:1.27`. Then look at it.', 'Run nginx:1.27'],
  ['Why does an app keep answering while the API server is down?', 'Why does an app keep answering while the API…'],
])('the heading of “%s” is its beginning', (ask, heading) => {
  expect(written('written', { ask, points: '1' }).name).toBe(heading);
});

it('a student is not shown a question twice', () => {
  const stops = [FORMS.choice, FORMS.written, FORMS.own, FORMS.scale].map(({ fields, stopOf }) => stopOf(fields));
  const headings = stops.map((_, i) => numberedHeadingAt({ lesson: 2, title: 'Quiz', stops }, i));
  expect(headings).toEqual(['Question 1', 'Question 2', 'Task 3', undefined]);
});
