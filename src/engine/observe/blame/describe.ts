/** Turns guilty edits into the changes that a finding names. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { templateOf } from '../../../model/api/pod-template.ts';
import { groupBy } from '../../../model/lists.ts';
import { type FieldChange, pathText } from '../../../model/objects/differing-fields.ts';
import type { Change } from '../../../model/protocol/diagnosis.ts';
import { decodeBase64 } from '../../../model/text/base64.ts';
import { isObject, type JsonObject } from '../../api/patch/json.ts';
import { titleOf } from '../diagnosis/cause.ts';
import { type Edit, type Step, shortCommandOf } from './actions.ts';
import type { Command } from './commands.ts';

const MOST_CHANGES = 3;
const MOST_LETTERS = 70;
const MOST_LETTERS_OF_COMMAND = 140;

/** With `areOfFields` false, the edits have done harm only by replacing pods, so their fields are not named. */
export function changesOf(edits: readonly Edit[], areOfFields: boolean, subject: string): Change[] {
  // The experiments compare an object with a deleted one of the same name, but what is told of it begins with its creation.
  const lives = groupBy(edits, ({ step }) => `${step.object?.metadata.uid} ${isCreation(step)}`);
  const changes = [...lives.values()].flatMap(merged).map(({ is, of, field, step }): Change => {
    if (is === 'command' && step.typed) return changeBy(step.typed, subject);
    const command = shortCommandOf(step);
    const about = { at: step.entry.at, object: of, ...(command && { command }) };
    const told = { object: titleOf(of), ...(command && { command }) };
    const isNew = isCreation(step);
    if (field === undefined || (isNew && !areOfFields)) {
      const how = isNew ? 'created' : 'deleted';
      return { ...about, how, fact: { say: 'change', how, ...told } };
    }
    if (!areOfFields && field.path.at(-1) !== 'replicas')
      return { ...about, how: 'rolled-out', fact: { say: 'change', how: 'rollout', ...told } };
    const isSecret = step.object?.kind === 'Secret' && field.path[0] === 'data';
    const values = valuesOf(field, isSecret);
    const said = { ...told, field: shortPathOf(field, step.object) };
    const found = { ...about, field: pathText(field.path) };
    if (!isNew) return { ...found, how: 'changed', ...values, fact: { say: 'change-of-field', ...said, ...values } };
    const { from: _, ...own } = values;
    return { ...found, how: 'created', ...own, fact: { say: 'change-by-creation', ...said, ...own } };
  });
  const distinct = [
    ...groupBy(
      changes,
      ({ object, how, field, command }) => `${object} ${how} ${how === 'ran' ? command : field}`,
    ).values(),
  ];
  return distinct.map(([first]) => first as Change).slice(0, MOST_CHANGES);
}

const isCreation = ({ entry }: Step): boolean => entry.is === 'write' && entry.before === undefined;

function changeBy({ first: { at, host }, culprit = '' }: Command, subject: string): Change {
  const [line = '', more] = culprit.trim().split('\n');
  const isCut = line.length > MOST_LETTERS_OF_COMMAND || more !== undefined;
  const command = isCut ? `${line.slice(0, MOST_LETTERS_OF_COMMAND)}…` : line;
  return {
    at,
    command,
    object: subject,
    how: 'ran',
    fact: { say: 'change-by-command', command, ...(host && { host }) },
  };
}

/** A field that went from one bad value to another is named once: with its last good value, and its present one. */
export function merged(edits: readonly Edit[]): Edit[] {
  const groups = groupBy(edits, ({ of, is, field, step }) =>
    is === 'command' ? `${step.act}` : `${of} ${is} ${field && pathText(field.path)}`,
  );
  return [...groups.values()].map((same) => {
    const inOrder = same.toSorted((a, b) => a.step.entry.at - b.step.entry.at);
    const last = inOrder.at(-1) as Edit;
    return last.field ? { ...last, field: { ...last.field, from: inOrder[0]?.field?.from } } : last;
  });
}

/** The way to a pod's spec goes without saying, and so does the name of its only container. */
function shortPathOf({ path }: FieldChange, object: KubernetesObject | undefined): string {
  const inPod = pathText(path).replace(/^(spec\.jobTemplate\.)?spec\.template\.spec\./, '');
  const isOnly = object !== undefined && templateOf(object)?.spec.containers.length === 1;
  return (isOnly ? inPod.replace(/^containers\[[^\]]*\]\./, '') : inPod).replace(/(\benv\[[^\]]*\])\.value$/, '$1');
}

function valuesOf(field: FieldChange, isSecret: boolean): Pick<Change, 'from' | 'to'> {
  const isNamed = typeof field.path.at(-1) === 'object';
  const [from, to] = [field.from, field.to].map((value) => {
    if (value === undefined) return undefined;
    return isSecret ? decodeBase64(String(value)) : textOf(isNamed ? withoutName(value as JsonObject) : value);
  });
  const start = from === undefined || to === undefined ? 0 : startOfDifference(from, to);
  return {
    ...(from !== undefined && { from: excerpt(from, start) }),
    ...(to !== undefined && { to: excerpt(to, start) }),
  };
}

/** The path has the name of a list's item already. Of a variable, only the value is left then. */
function withoutName({ name: _, ...rest }: JsonObject): unknown {
  return Object.keys(rest).join() === 'value' ? rest.value : rest;
}

/** In YAML's flow style. */
function textOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`;
  if (!isObject(value)) return value === '' ? '""' : String(value);
  return `{${Object.entries(value)
    .map(([key, inner]) => `${key}: ${textOf(inner)}`)
    .join(', ')}}`;
}

/** Of long texts such as files, only the part around the first difference is quoted, from the start of a word. */
function startOfDifference(a: string, b: string): number {
  if (Math.max(a.length, b.length) <= MOST_LETTERS && !`${a}${b}`.includes('\n')) return 0;
  let same = 0;
  while (same < a.length && a[same] === b[same]) same++;
  const line = a.slice(0, same).lastIndexOf('\n') + 1;
  const earliest = same - MOST_LETTERS / 2;
  return line >= earliest ? line : Math.min(same, a.indexOf(' ', earliest) + 1 || earliest);
}

function excerpt(text: string, start: number): string {
  const [line = ''] = text.slice(start).split('\n');
  const isInLine = start > 0 && text[start - 1] !== '\n';
  const whole = `${isInLine ? '…' : ''}${line.trim()}`;
  const cut = whole.length > MOST_LETTERS ? `${whole.slice(0, MOST_LETTERS - 1)}…` : whole;
  return start > 0 || text.includes('\n') ? `“${cut}”` : cut;
}
