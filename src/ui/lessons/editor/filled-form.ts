/** Finds the form that a task was made with, so that it can be changed there. A lesson's file does not record that. */

import type { Stop } from '../../../lessons/format/lesson.ts';
import { isFields, scalarsIn } from '../../../model/api/unvalidated.ts';
import type { Fields } from './fields-in-text.ts';
import { type FieldName, FORMS, type FormKind, type Values } from './forms.ts';

export interface FilledForm {
  readonly kind: FormKind;
  readonly values: Values;
}

const taskIn = ({ tasks }: Fields | Stop): Fields => [tasks].flat().find(isFields) ?? {};
const markingOf = ({ until, solution }: Fields): unknown => [[until].flat(), solution];

/** A form is first filled in with these. They are numbers, which fit any field, and end in the field's index. */
const PLACEHOLDER = /9999(\d)/g;

/** Undefined once the conditions or the solution of the stop's first task have been changed in a way that no form could. */
export function filledFormOf(stop: Fields): FilledForm | undefined {
  return (Object.keys(FORMS) as FormKind[]).flatMap((kind) => {
    const values = valuesIn(stop, kind);
    return values ? { kind, values } : [];
  })[0];
}

/** The values with which a form writes the conditions and the solution of the stop's task, if there are any. */
function valuesIn(stop: Fields, kind: FormKind): Values | undefined {
  const { fields, stopOf } = FORMS[kind];
  const names = Object.keys(fields) as FieldName[];
  const blank: Stop = stopOf(Object.fromEntries(names.map((name, i) => [name, `9999${i}`])));
  if (blank.tasks === undefined) return undefined;
  const task = taskIn(stop);
  const found = foundAtPlaceholders(markingOf(taskIn(blank)), markingOf(task));
  // The image of some forms is only in the command that prepares their app.
  const created = [stop.prepare]
    .flat()
    .map(String)
    .findLast((step) => step.includes(` deployment ${found[names.indexOf('app')]} --image `));
  const others: Fields = { points: 1, ...task, image: created?.split(' ')[5] };
  const values = Object.fromEntries(names.map((name, i) => [name, found[i] ?? String(others[name] ?? '')]));
  const isSame = JSON.stringify(markingOf(taskIn(stopOf(values)))) === JSON.stringify(markingOf(task));
  return isSame ? values : undefined;
}

/** What stands in `written` where `blank` first has each placeholder, by the placeholder's index. */
function foundAtPlaceholders(blank: unknown, written: unknown): (string | undefined)[] {
  const texts = scalarsIn(written).map(String);
  const found: (string | undefined)[] = [];
  for (const [place, template] of scalarsIn(blank).map(String).entries()) {
    const pattern = template.replace(/[^\w\s]/g, '\\$&').replace(PLACEHOLDER, '(.+?)');
    const [, ...parts] = new RegExp(`^${pattern}$`, 's').exec(texts[place] ?? '') ?? [];
    for (const [i, [, index]] of [...template.matchAll(PLACEHOLDER)].entries()) found[Number(index)] ??= parts[i];
  }
  return found;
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
