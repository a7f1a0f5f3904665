/** Makes homework of a lesson. Every field is left out unless it is named here, so a new one cannot give anything away. */

import type { Conditions } from '../../model/steps/conditions.ts';
import { namesFile } from '../../model/steps/names-file.ts';
import type { Files, Names, Step } from '../../model/steps/steps.ts';
import { withoutLeniency } from '../../released/lessons/old-rules/starts.ts';
import { type Homework, isWorkedOn, type LessonSignature, WITHHELD } from '../format/homework.ts';
import type { Goal, Lesson, Marked, Question, Stop, Task } from '../format/lesson.ts';
import { wordsOf } from '../format/mentions.ts';
import { filesHandedOutAt, filesOfSteps, isWord, ownStepsOf, showsAsFile, textsIn } from '../format/named-files.ts';
import { editedIn } from '../format/stop-files.ts';
import { hashOf } from '../format/variation.ts';

/**
 * What the student's page can mark by itself. `safe`: tasks and goals whose conditions say no more than their text.
 * `tasks`: all tasks and goals. `hints`: those, with the tasks' hints. `all`: tasks, goals and questions, as a SCORM
 * package has to.
 */
export type Marking = 'safe' | 'tasks' | 'hints' | 'all';

const OF_LESSON = ['lesson', 'rules', 'title', 'tagline', 'description', 'minutes', 'parts', 'cluster'] as const;
const OF_STOP = [
  'name',
  'prepare',
  'intro',
  'bullets',
  'button',
  'do',
  'until',
  'endsAfterSeconds',
  'control',
  'show',
  'view',
] as const;
const OF_WORK = ['edit', 'request', 'objects', 'docker', 'example', 'choices', 'touch', 'shop', 'speed'] as const;

const pick = <T extends object, Key extends keyof T>(from: T, keys: readonly Key[]): Pick<T, Key> =>
  Object.fromEntries(keys.flatMap((key) => (from[key] === undefined ? [] : [[key, from[key]]]))) as Pick<T, Key>;

const uses = (text: string, name: string): boolean => new RegExp(`\\$${name.replace(/\W/g, '.')}\\b`).test(text);

export function homeworkOf(lesson: Lesson, marking: Marking = 'safe'): Homework {
  const bare = withPicture(lesson.stops.map((stop, i) => stopOf(stop, marking, lesson.stops.slice(0, i + 1))));
  // A variable that only a solution uses is a part of that solution.
  const used = JSON.stringify([pick(lesson, OF_LESSON), bare]);
  const files = studentFilesOf(lesson);
  const usedWithFiles = used + JSON.stringify(files);
  const findings = lesson.stops.flatMap((stop) => Object.entries(stop.let ?? {}));
  const isNeeded = (name: string, askedBy: readonly string[] = []): boolean =>
    uses(usedWithFiles, name) ||
    findings.some(
      ([other, finding]) =>
        !askedBy.includes(other) && uses(JSON.stringify(finding), name) && isNeeded(other, [...askedBy, other]),
    );
  const stops = bare.map((stop, i) => {
    const kept = Object.entries(lesson.stops[i]?.let ?? {}).filter(([name]) => isNeeded(name));
    return kept.length === 0 ? stop : { ...stop, let: Object.fromEntries(kept) };
  });
  return {
    format: 'orrery-homework',
    version: 1,
    of: { ...signatureOf(lesson), ...pick(lesson, ['revision']) },
    lesson: { ...pick(lesson, OF_LESSON), ...(lesson.vary && { vary: varyOf(lesson.vary, isNeeded) }), files, stops },
  };
}

/** The files that the student is given or that the lesson's own actions use. The others belong to solutions. */
export function studentFilesOf({ stops, files = {} }: Lesson): Files {
  const used = stops.flatMap((stop) => [...handedOut(files, stop), ...filesOfSteps(files, ownStepsOf(stop))]);
  const isGiven = (name: string): boolean => used.includes(name) && (!isWord(name) || isMeant(name, stops, files));
  return Object.fromEntries(Object.entries(files).filter(([name]) => isGiven(name)));
}

/** Whether a word in the lesson means the file of that name. Of a solution's file that has to be beyond doubt. */
function isMeant(word: string, stops: readonly Stop[], files: Files): boolean {
  const steps = stops.flatMap(ownStepsOf);
  const commands = steps.filter((step) => typeof step === 'string');
  const others = steps.filter((step) => typeof step !== 'string');
  if ([...stops.flatMap(editedIn), ...filesOfSteps(files, others)].includes(word)) return true;
  const worked = stops.filter(({ tasks, edit }) => tasks ?? edit).map(withoutSolutions);
  const texts = textsIn(worked.map(({ intro, tasks }) => [intro, tasks]));
  if ([...commands, ...texts].some((text) => showsAsFile(text, word))) return true;
  const code = texts.flatMap((text) => text.match(/`[^`]*`/g) ?? []);
  const isOfSolution = filesOfSteps(files, stops.flatMap(solutionsOf)).includes(word);
  return !isOfSolution && [...commands, ...code].some((text) => namesFile(text, word));
}

const solutionsOf = ({ tasks = [], goal }: Stop): Step[] => [...tasks, goal].flatMap((one) => one?.solution ?? []);

const handedOut = (files: Files, stop: Stop): string[] => filesHandedOutAt(files, withoutSolutions(stop));

/** Entering a stop puts the files that it names on the laptop, and a solution may name more than the student has. */
export const withoutSolutions = (stop: Stop): Stop => ({
  ...stop,
  tasks: stop.tasks?.map(({ text }) => ({ text, until: [], solution: [] })),
});

/**
 * The files and commands of solutions that homework has to contain, because the lesson's own actions use them later.
 * `stop` is the index of the stop that does.
 */
export function giveawaysOf(lesson: Lesson): { readonly stop: number; readonly what: string }[] {
  const { stops } = lesson;
  const files = studentFilesOf(lesson);
  const partsOf = (steps: readonly Step[]): string[] => [
    ...filesOfSteps(files, steps),
    ...steps.flatMap((step) => (typeof step === 'string' ? step.trim() : [])),
  ];
  const given = new Set<string>();
  const secret = new Set<string>();
  return stops.flatMap((stop, index) => {
    const own = partsOf(ownStepsOf(stop));
    const found = own.filter((what) => secret.delete(what)).map((what) => ({ stop: index, what }));
    for (const what of [...own, ...handedOut(files, stop)]) given.add(what);
    for (const what of partsOf(solutionsOf(stop))) if (!given.has(what)) secret.add(what);
    return found;
  });
}

/** How many tasks of a lesson have the same solution as one of a published lesson. */
export function tasksSharedWith(lesson: Lesson, published: Lesson): number {
  const solutionsIn = ({ stops }: Lesson): string[] =>
    stops.flatMap(({ tasks = [] }) => tasks.map(({ solution }) => JSON.stringify(solution)));
  const known = solutionsIn(published);
  return solutionsIn(lesson).filter((one) => known.includes(one)).length;
}

/** Empties the values that only solutions use. The seed chooses by position, so it still chooses the same of the others. */
function varyOf(vary: NonNullable<Lesson['vary']>, isUsed: (name: string) => boolean): Lesson['vary'] {
  const entries = Object.entries(vary);
  const emptied = (names: Names): Names =>
    Object.fromEntries(Object.entries(names).map(([name, value]) => [name, isUsed(name) ? value : 0]));
  return Object.fromEntries(
    entries.map(([name, values]) => {
      // Variables with the same values affect each other's choice.
      const isKept = entries.some(([other, same]) => isUsed(other) && JSON.stringify(same) === JSON.stringify(values));
      if (typeof values === 'string') return [name, isKept ? values : [0]];
      return [name, values.map((value) => (typeof value === 'object' ? emptied(value) : isKept ? value : 0))];
    }),
  );
}

export const LECTURE_PARTS = ['kubectl', 'etcd', 'controller-manager', 'scheduler', 'workers', 'kubelet', 'containerd'];

/** The nodes with their pods' names, and the Services. It has no components, whose state would give a repair away. */
export const TASK_PICTURE = { view: 'idea/cluster', show: ['workers', 'services'] };

/** For homework that chooses no view. Beside a question, the jobs of the lecture's parts would be answers. */
function withPicture(stops: readonly Stop[]): readonly Stop[] {
  const choosesView = ({ view, show, look, touch, control, goal, question }: Stop): boolean =>
    Boolean(view ?? show ?? look ?? touch ?? control ?? goal ?? question?.evidence);
  if (stops.some(choosesView)) return stops;
  return stops.map((stop) => {
    const show = stop.question || stop.writtenAnswer ? ['kubectl', 'workers'] : LECTURE_PARTS;
    return {
      ...stop,
      ...(stop.tasks ? TASK_PICTURE : { view: 'idea/cluster', show, choices: { cards: 'own', ...stop.choices } }),
    };
  });
}

function stopOf(stop: Stop, marking: Marking, soFar: readonly Stop[]): Stop {
  const { tasks, goal, question, writtenAnswer } = stop;
  const explains = marking === 'all' || !(question || writtenAnswer || isWorkedOn(stop));
  return {
    ...pick(stop, [...OF_STOP, ...OF_WORK]),
    ...(explains && pick(stop, ['say', 'look'])),
    ...(question && { question: marking === 'all' ? question : questionOf(question) }),
    // A package hands nothing in that a teacher could read.
    ...(writtenAnswer && marking !== 'all' && { writtenAnswer: pick(writtenAnswer, ['points']) }),
    ...(tasks && { tasks: tasksOf(tasks, stop, marking, soFar) }),
    ...(goal && { goal: goalOf(goal, stop, marking) }),
  };
}

const questionOf = (question: Question): Question => ({
  ...pick(question, ['ask', 'points']),
  answers: question.answers.map(({ text }) => ({ text, happens: [] })),
});

function tasksOf(tasks: readonly Task[], { intro, question }: Stop, marking: Marking, soFar: readonly Stop[]): Task[] {
  const context = textsIn(soFar.map((one) => [one.intro, one.prepare, one.tasks?.map(({ text }) => text)])).join(' ');
  let isShown = true;
  return tasks.map((task) => {
    const canOpen = isShown || !task.afterPrevious;
    // After a prediction, even a count in the condition may be the answer.
    isShown =
      canOpen &&
      (marking !== 'safe' ||
        (!question && saysNoMore([task.until, ...invariantsOf(task)].flat(), `${intro} ${task.text}`, context)));
    return {
      ...pick(task, ['text', 'example', 'points', 'afterPrevious']),
      ...(marking === 'hints' && pick(task, ['hints'])),
      ...(isShown && markingOf(task)),
      until: isShown ? task.until : WITHHELD,
      solution: [],
    };
  });
}

const markingOf = (marked: Marked): Marked => pick(marked, ['marking', 'always', 'lasts']);

const invariantsOf = ({ always = [] }: Marked): Conditions[] => always.map(({ holds }) => holds);

function goalOf(goal: Goal, { intro }: Stop, marking: Marking): Goal {
  const conditions = [goal.until ?? [], goal.also ?? [], ...invariantsOf(goal)].flat();
  // In troubleshooting, even the name of a field says where to look.
  const isSafe = saysNoMore(conditions, `${intro} ${goal.text}`) && !JSON.stringify(conditions).includes('"where"');
  const shown =
    marking !== 'safe' || isSafe ? { ...pick(goal, ['until', 'also']), ...markingOf(goal) } : { until: WITHHELD };
  return { ...pick(goal, ['text', 'seconds']), ...shown, hints: [], solution: [] };
}

const COMMON_WORDS = ['app', 'all', 'default', 'http', 'true', 'service', 'pod', 'deployment', 'node', 'kubectl'];

/** What a text that has one of these words has said as well. */
const IMPLIED: Readonly<Record<string, readonly string[]>> = {
  drain: ['drained'],
  label: ['labels'],
  taint: ['taints', 'key', 'value', 'effect'],
};

/** The parts of a field's path that only lead to it. */
const ON_THE_WAY = /^(spec|status|metadata|template|containers|conditions|ports|data|\d+)$/;
/** Fields that give nothing away once the text has named their value. */
const PLAIN_FIELD = /^(image|replicas|readyreplicas|port|type|unschedulable)$/;

/** Whether conditions have no command, name, field or value that is not in the text already. Pods may be known from the `context`. */
function saysNoMore(conditions: Conditions, text: string, context = ''): boolean {
  const known = new Set([...COMMON_WORDS, ...wordsOf(text)]);
  for (const [word, implied] of Object.entries(IMPLIED)) if (known.has(word)) for (const one of implied) known.add(one);
  const apps = new Set([...known, ...wordsOf(context)]);
  const isKnown = (value: unknown, key = ''): boolean => {
    if (key === 'succeeds') return false;
    if (key === 'pods') return wordsOf(String(value)).every((word) => apps.has(word));
    if (['are', 'count', 'requests'].includes(key)) return true;
    // Sending a request from there only means from inside the cluster.
    if (key === 'from' && String(value).endsWith('control-plane')) return true;
    const fields = key === 'where' || key === 'has' ? Object.keys(value as object).flatMap(wordsOf) : [];
    if (!fields.every((word) => ON_THE_WAY.test(word) || PLAIN_FIELD.test(word) || known.has(word))) return false;
    if (typeof value !== 'object' || value === null) return wordsOf(String(value)).every((word) => known.has(word));
    return Object.entries(value).every(([inner, item]) => isKnown(item, inner));
  };
  return isKnown(conditions);
}

/** It is in the student's link, so it hashes nothing secret: a hash of the right answers could be found by trying. */
export function signatureOf(lesson: Lesson): Required<Omit<LessonSignature, 'revision'>> {
  const { title, cluster, vary, stops } = lesson;
  const files = studentFilesOf(lesson);
  // Reading an older file may add `legacy`, which its released signature does not have.
  const asWritten = (key: string, value: unknown): unknown => (key === 'legacy' && value === true ? undefined : value);
  const hash = (value: unknown): string => hashOf(JSON.stringify(value, asWritten)).toString(36);
  const setup = stops.map((stop) => [stop.prepare, stop.do, stop.tasks?.length, stop.question?.answers.length]);
  const texts = Object.entries(files).sort(([one], [other]) => (one < other ? -1 : 1));
  const given = stops.map((stop) => {
    const { control } = stop;
    const actions = [control?.asked, control?.do, control?.choices?.map((choice) => [choice.cluster, choice.do])];
    return [handedOut(files, stop).sort(), editedIn(stop), stop.until, stop.goal !== undefined, actions];
  });
  return {
    title,
    stops: hash(stops.map(({ name }) => name)),
    setup: hash([withoutLeniency(cluster), vary, setup]),
    given: hash([texts, given]),
  };
}
