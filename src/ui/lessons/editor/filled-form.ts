/** Finds the form that a task was made with, so that it can be changed there. A lesson's file does not record that. */
import type { Stop } from '../../../lessons/format/lesson.ts';
import { type Fields, isFields } from './fields-in-text.ts';
import { type FieldName, FORMS, type FormKind, type Values } from './forms.ts';

export interface FilledForm {
  readonly kind: FormKind;
  readonly values: Values;
}

const taskIn = ({ tasks }: Fields | Stop): Fields => [tasks].flat().find(isFields) ?? {};
const markingOf = ({ until, solution }: Fields): string => JSON.stringify([[until].flat(), solution]);

/** Undefined once the conditions or the solution of the stop's first task have been changed in a way that no form could. */
export function filledFormOf(stop: Fields): FilledForm | undefined {
  return (Object.keys(FORMS) as FormKind[]).flatMap((kind) => {
    const values = valuesIn(stop, kind);
    return values ? { kind, values } : [];
  })[0];
}

/** The form is filled in with placeholders, and what it writes becomes a pattern. They are numbers, which fit any field. */
function valuesIn(stop: Fields, kind: FormKind): Values | undefined {
  const names = Object.keys(FORMS[kind].fields) as FieldName[];
  const blank: Stop = FORMS[kind].stopOf(Object.fromEntries(names.map((name, i) => [name, `9999${i}`])));
  if (blank.tasks === undefined) return undefined;
  const pattern = markingOf(taskIn(blank))
    .replace(/[^\w\s]/g, '\\$&')
    .replace(/9999(\d)/g, (placeholder, i, at, all) =>
      all.indexOf(placeholder) < at ? `\\k<${names[i]}>` : `(?<${names[i]}>(?:[^"\\\\]|\\\\.)+?)`,
    );
  const task = taskIn(stop);
  const found = new RegExp(`^${pattern}$`).exec(markingOf(task))?.groups;
  if (found === undefined) return undefined;
  const created = [stop.prepare]
    .flat()
    .map(String)
    .findLast((step) => step.includes(` deployment ${found.app} --image `));
  const others: Fields = { points: 1, ...task, image: created?.split(' ')[5] };
  return Object.fromEntries(
    names.map((name) => [name, found[name] ? JSON.parse(`"${found[name]}"`) : String(others[name] ?? '')]),
  );
}

/** The fields of a stop that change with other values. What the teacher has added or reworded stays. */
export function refilled(stop: Fields, { kind, values: before }: FilledForm, values: Values): Fields {
  const [old, now] = [before, values].map(FORMS[kind].stopOf) as [Stop, Stop];
  const renamed = (word: string): string => {
    const names = (Object.keys(before) as FieldName[]).filter((name) => name !== 'points' && before[name] === word);
    return (names.length === 1 && values[names[0] as FieldName]) || word;
  };
  const worded = (own: unknown, was: unknown, is: unknown): unknown =>
    own === was ? is : String(own ?? '').replace(/\w([\w./:-]*\w)?/g, renamed);
  const task = taskIn(stop);
  const oldSteps = old.prepare?.map((step) => JSON.stringify(step)) ?? [];
  return {
    name: worded(stop.name, old.name, now.name),
    ...(stop.view === old.view && { view: now.view }),
    prepare: [stop.prepare ?? now.prepare]
      .flat()
      .map((step) => now.prepare?.[oldSteps.indexOf(JSON.stringify(step))] ?? step),
    tasks: [stop.tasks]
      .flat()
      .with(0, { ...task, ...taskIn(now), text: worded(task.text, taskIn(old).text, taskIn(now).text) }),
  };
}
