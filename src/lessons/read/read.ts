import { isTriedInCopy } from '../../model/steps/conditions.ts';
import { type Files, filled, type Step } from '../../model/steps/steps.ts';
import { type Complaint, complaintsOf, removedIn } from '../../runs/schema/check.ts';
import { typeOf } from '../../runs/schema/forms.ts';
import {
  documentsIn,
  type Mistake,
  mistakeAt,
  mistakesIn,
  ofCluster,
  ofFault,
  spelledOut,
} from '../../runs/schema/read.ts';
import { TEXT } from '../../runs/schema/text.ts';
import {
  type Control,
  type Lesson,
  MAX_LESSON_BYTES,
  type Outage,
  type Question,
  type Stop,
  type Variation,
} from '../format/lesson.ts';
import { MISCONCEPTIONS } from '../format/misconceptions.ts';
import { withStrictConditions } from '../format/strict-marking.ts';
import { variablesOf } from '../format/variation.ts';
import { signatureOf } from '../homework/homework.ts';
import { upgradedFile } from '../released/upgrade.ts';
import { LESSON_SCHEMA } from './schema/lesson.ts';

/** `notes` are about the options in the file that have been removed. */
export type Read =
  | { readonly lesson: Lesson; readonly notes: readonly Mistake[] }
  | { readonly mistakes: readonly Mistake[] };

/** Reads the text of a lesson file; those of the `examples` that it applies by name become files of its own. */
export function readLesson(text: string, examples: Files = {}): Read {
  if (text.length > MAX_LESSON_BYTES) return wrong(1, TEXT.tooLong(MAX_LESSON_BYTES));
  const read = documentsIn(text);
  if ('mistakes' in read) return read;
  const [document, second] = read.documents;
  const lesson = document?.value as Lesson;
  if (document === undefined || typeOf(lesson) !== 'object' || !(lesson.lesson ?? lesson.stops))
    return wrong(1, TEXT.noLesson);
  if (second !== undefined) return { mistakes: [mistakeAt(second.line, TEXT.oneDocument)] };
  const ofForm = [...complaintsOf(lesson, LESSON_SCHEMA)];
  const whole = ofForm.length > 0 ? lesson : withExamples(spelledOut(lesson, LESSON_SCHEMA) as Lesson, examples);
  const complaints = ofForm.length > 0 ? ofForm : [...ofSense(whole)];
  if (complaints.length > 0) return { mistakes: mistakesIn(document, complaints) };
  const notes = mistakesIn(document, [...removedIn(lesson, LESSON_SCHEMA)]);
  return { lesson: withStrictConditions(upgradedFile(whole, signatureOf)), notes };
}

/** What is wrong with some fields of a lesson, if anything. */
export function mistakeInPart(part: object): string | undefined {
  const read = readLesson(JSON.stringify({ lesson: 2, title: '-', stops: [{ name: '-' }], ...part }));
  return 'mistakes' in read ? read.mistakes[0]?.what : undefined;
}

const wrong = (line: number, message: string): Read => ({ mistakes: [{ line, message, what: message }] });

function withExamples(lesson: Lesson, examples: Files): Lesson {
  const applied = lesson.stops
    .flatMap(stepsOf)
    .map(([, step]) => typeof step === 'object' && 'apply' in step && step.apply);
  const used = Object.entries(examples).filter(([name]) => applied.includes(name));
  return used.length === 0 ? lesson : { ...lesson, files: { ...Object.fromEntries(used), ...lesson.files } };
}

/** All actions of a stop, each with its path. */
function stepsOf({ prepare, do: acts, control, goal, exam, outage, tasks = [] }: Stop): (readonly [string, Step])[] {
  const lists = {
    prepare,
    do: acts,
    'control.do': control?.do,
    'goal.solution': goal?.solution,
    ...Object.fromEntries(exam?.tasks.map((task, i) => [`exam.tasks[${i}].prepare`, task.prepare]) ?? []),
    ...Object.fromEntries(exam?.tasks.map((task, i) => [`exam.tasks[${i}].solution`, task.solution]) ?? []),
    ...Object.fromEntries(goal?.wrongFixes?.map((fix, i) => [`goal.wrongFixes[${i}].do`, fix.do]) ?? []),
    ...Object.fromEntries(outage?.fixes.map((fix, i) => [`outage.fixes[${i}].do`, fix.do]) ?? []),
    ...Object.fromEntries(tasks.map(({ solution }, i) => [`tasks[${i}].solution`, solution])),
    ...Object.fromEntries(control?.choices?.map((choice, i) => [`control.choices[${i}].do`, choice.do]) ?? []),
  };
  return Object.entries(lists).flatMap(([path, steps = []]) =>
    steps.map((step, i) => [`${path}[${i}]`, step] as const),
  );
}

const isFileName = (name: string): boolean => /^\w[\w.-]*$/.test(name);

/** What no schema can say. */
function* ofSense({ stops, cluster, files = {}, vary = {} }: Lesson): Generator<Complaint> {
  for (const [name, values] of Object.entries(vary)) yield* ofVariation(name, values);
  yield* ofCluster(cluster);
  for (const name of Object.keys(files)) if (!isFileName(name)) yield [`files[${name}]`, TEXT.fileName(name)];
  for (const [i, stop] of stops.entries())
    for (const [path, what] of ofStop(filled(stop, variablesOf({ vary })), files)) yield [`stops[${i}].${path}`, what];
}

function* ofVariation(name: string, values: Variation): Generator<Complaint> {
  const rows = [values].flat().map((value) => (typeof value === 'object' ? Object.keys(value).sort() : [name]));
  const badName = rows.flat().find((one) => !/^[a-z]\w*$/.test(one));
  if (badName !== undefined) yield [`vary[${name}]`, TEXT.variableName(badName)];
  if (new Set(rows.map(String)).size > 1) yield [`vary[${name}]`, TEXT.sameVariables(name)];
}

/** By a field of a stop: those that cannot stand beside it. */
const EXCLUDED_BY: Readonly<Partial<Record<keyof Stop, readonly (keyof Stop)[]>>> = {
  goal: ['do', 'until', 'control', 'question'],
  control: ['do', 'until'],
  tasks: ['do', 'until', 'control', 'goal', 'button'],
  exam: ['do', 'until', 'control', 'question', 'goal', 'tasks', 'button'],
  writtenAnswer: ['question', 'goal', 'tasks', 'exam', 'outage'],
  endsAfterSeconds: ['until'],
  outage: ['until', 'question', 'typed', 'buttonAt'],
};

function* ofStop(stop: Stop, files: Files): Generator<Complaint> {
  const { question, control, goal, tasks = [] } = stop;
  if (question) yield* ofQuestion(question);
  if (question && control && control.asked === undefined) yield ['control', TEXT.asked];
  const marked = [
    ['goal', goal] as const,
    ...tasks.map((task, i) => [`tasks[${i}]`, task] as const),
    ...(stop.exam?.tasks ?? []).map((task, i) => [`exam.tasks[${i}]`, task] as const),
  ];
  for (const [path, one] of marked)
    if (one?.always?.flatMap(({ holds }) => holds).some(isTriedInCopy)) yield [`${path}.always`, TEXT.costlyInvariant];
  if (stop.touch && !(stop.tasks ?? goal)) yield ['touch', TEXT.nothingToTouch];
  if (stop.nudge && !stop.touch) yield ['nudge', TEXT.nothingToNudge];
  if (stop.typed && !stop.do?.some((step) => typeof step === 'string')) yield ['typed', TEXT.nothingToType];
  if (stop.buttonAt !== undefined && !(stop.button && stop.do)) yield ['buttonAt', TEXT.noButton];
  if (control) yield* ofControl(control);
  if (stop.outage) yield* ofOutage(stop, stop.outage);
  for (const [field, others] of Object.entries(EXCLUDED_BY))
    for (const other of others) if (field in stop && other in stop) yield [other, TEXT.alone(field, other)];
  yield* ofFiles('files', stop.files, files);
  for (const [i, task] of tasks.entries()) yield* ofFiles(`tasks[${i}].files`, task.files, files);
  const value = control?.slider?.to ?? 1;
  for (const [path, step] of stepsOf(stop)) {
    const what = ofStep(filled(step, { value, valueMs: value * 1000 }), files);
    if (what !== undefined) yield [path, what];
  }
}

function* ofQuestion({ answers }: Question): Generator<Complaint> {
  if (answers.filter(({ right }) => right).length !== 1) yield ['question.answers', TEXT.oneRight];
  const isPlain = answers.every(({ happens }) => happens === undefined);
  for (const [i, { right, misconception, reply, happens }] of answers.entries()) {
    const path = `question.answers[${i}]`;
    if (misconception && /^[a-z-]+$/.test(misconception) && !Object.hasOwn(MISCONCEPTIONS, misconception))
      yield [`${path}.misconception`, TEXT.misconception(misconception)];
    const isUnexplained = !isPlain && (right ?? misconception ?? reply) === undefined;
    if (isUnexplained || (right && misconception !== undefined)) yield [path, TEXT.rightOrWrong];
    if (!isPlain && happens === undefined) yield [path, TEXT.allHappen];
  }
}

function* ofFiles(path: string, names: readonly string[] | undefined, files: Files): Generator<Complaint> {
  for (const name of names ?? []) if (!Object.hasOwn(files, name)) yield [path, TEXT.noFile(name)];
}

function* ofOutage(stop: Stop, { fixes, also, unmet }: Outage): Generator<Complaint> {
  if (!(stop.button && stop.do)) yield ['outage', TEXT.noTrigger];
  if (!fixes.some(({ works }) => works)) yield ['outage.fixes', TEXT.noFix];
  if (also && !unmet) yield ['outage.also', TEXT.missing('unmet', '"outage"', undefined)];
}

function* ofControl({ slider, choices = [], start, asked }: Control): Generator<Complaint> {
  const { from, to } = slider ?? { from: 0, to: choices.length - 1 };
  if (to <= from) yield ['control.slider', TEXT.slider];
  for (const [name, value = from] of Object.entries({ start, asked }))
    if (value < from || value > to || !(slider || Number.isInteger(value)))
      yield [`control.${name}`, TEXT.between(`"${name}"`, slider ? 'number' : 'integer', from, to)];
}

function ofStep(step: Step, files: Files): string | undefined {
  if (typeof step !== 'object') return undefined;
  if ('apply' in step && !/:/.test(step.apply) && !Object.hasOwn(files, step.apply)) return TEXT.noFile(step.apply);
  const badName = 'write' in step ? Object.keys(step.write).find((name) => !isFileName(name)) : undefined;
  if (badName !== undefined) return TEXT.fileName(badName);
  return 'break' in step ? ofFault(step.break) : undefined;
}
