/** Makes homework of a lesson. Every field is left out unless it is named here, so a new one cannot give anything away. */

import type { ClusterOptions } from '../../model/state/options.ts';
import { type Files, type Names, type Step, variablesIn } from '../../model/steps/steps.ts';
import { hashOf } from '../../model/text/hash.ts';
import { withImagesOf } from '../format/cluster.ts';
import { type Homework, isWorkedOn, type LessonSignature, WITHHELD } from '../format/homework.ts';
import type { Goal, Lesson, Question, Stop, Task } from '../format/lesson.ts';
import { filesHandedOutAt, filesOfSteps, ownStepsOf, solutionsOf, studentFilesOf } from '../format/named-files.ts';
import { editedIn } from '../format/stop-files.ts';

/**
 * What the student's page can mark by itself. `safe`: tasks and goals with `told: all`.
 * `tasks`: all tasks and goals. `hints`: those, with the tasks' hints. `all`: tasks, goals and questions, as a SCORM
 * package has to.
 */
export type Marking = 'safe' | 'tasks' | 'hints' | 'all';

const OF_LESSON = ['lesson', 'title', 'tagline', 'description', 'minutes', 'parts', 'cluster'] as const;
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
const OF_WORK = [
  'edit',
  'files',
  'request',
  'objects',
  'docker',
  'example',
  'choices',
  'touch',
  'shop',
  'speed',
] as const;
const OF_MARKING = ['always', 'lasts', 'told'] as const;

const pick = <T extends object, Key extends keyof T>(from: T, keys: readonly Key[]): Pick<T, Key> =>
  Object.fromEntries(keys.flatMap((key) => (from[key] === undefined ? [] : [[key, from[key]]]))) as Pick<T, Key>;

export function homeworkOf(lesson: Lesson, marking: Marking = 'safe'): Homework {
  const bare = withPicture(lesson.stops.map((stop) => stopOf(stop, marking)));
  const files = studentFilesOf(lesson);
  // A variable that only a solution uses is a part of that solution.
  const needed = new Set(variablesIn([pick(lesson, OF_LESSON), bare, files]));
  const findings = lesson.stops.flatMap((stop) => Object.entries(stop.let ?? {}));
  // The loop also visits the names that it adds.
  for (const name of needed)
    for (const other of variablesIn(findings.filter(([own]) => own === name))) needed.add(other);
  const isNeeded = (name: string): boolean => needed.has(name);
  const stops = bare.map((stop, i) => {
    const kept = Object.entries(lesson.stops[i]?.let ?? {}).filter(([name]) => isNeeded(name));
    return kept.length === 0 ? stop : { ...stop, let: Object.fromEntries(kept) };
  });
  const given = {
    ...pick(lesson, OF_LESSON),
    ...(lesson.vary && { vary: varyOf(lesson.vary, isNeeded) }),
    files,
    stops,
  };
  return {
    format: 'orrery-homework',
    version: 1,
    of: { ...signatureOf(lesson), ...pick(lesson, ['revision']) },
    lesson: withImagesOf(lesson, given),
  };
}

const handedOut = (files: Files, stop: Stop): string[] => filesHandedOutAt(files, withoutSolutions(stop));

/** Entering a stop puts the files that its tasks need on the laptop, and a student does not get those. */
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
      const kept = (value: string | number): string | number => (isKept ? value : 0);
      return [name, values.map((value) => (typeof value === 'object' ? emptied(value) : kept(value)))];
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

function stopOf(stop: Stop, marking: Marking): Stop {
  const { tasks, goal, question, writtenAnswer } = stop;
  const explains = marking === 'all' || !(question || writtenAnswer || isWorkedOn(stop));
  return {
    ...pick(stop, [...OF_STOP, ...OF_WORK]),
    // What a stop uses follows from its conditions and solutions, which a student does not get.
    ...(stop.objects?.includes('used') && { objects: ['all'] }),
    ...(explains && pick(stop, ['say', 'look'])),
    ...(question && { question: marking === 'all' ? question : questionOf(question) }),
    // A package hands nothing in that a teacher could read.
    ...(writtenAnswer && marking !== 'all' && { writtenAnswer: pick(writtenAnswer, ['points']) }),
    ...(tasks && { tasks: tasksOf(tasks, stop, marking) }),
    ...(goal && { goal: goalOf(goal, marking) }),
  };
}

const questionOf = (question: Question): Question => ({
  ...pick(question, ['ask', 'points']),
  answers: question.answers.map(({ text }) => ({ text, happens: [] })),
});

function tasksOf(tasks: readonly Task[], { question }: Stop, marking: Marking): Task[] {
  let isShown = true;
  return tasks.map((task) => {
    const canOpen = isShown || !task.afterPrevious;
    // After a prediction, even a count in the condition may be the answer.
    const isSafe = task.told === 'all' && !question;
    isShown = canOpen && (isSafe || marking !== 'safe');
    return {
      ...pick(task, ['text', 'example', 'points', 'afterPrevious']),
      ...(marking === 'hints' && pick(task, ['hints'])),
      ...(isShown && pick(task, OF_MARKING)),
      until: isShown ? task.until : WITHHELD,
      solution: [],
    };
  });
}

function goalOf(goal: Goal, marking: Marking): Goal {
  const isShown = goal.told === 'all' || marking !== 'safe';
  const shown = isShown ? pick(goal, ['until', 'also', ...OF_MARKING]) : { until: WITHHELD };
  return { ...pick(goal, ['text', 'seconds']), ...shown, hints: [], solution: [] };
}

/** It is in the student's link, so it hashes nothing secret: a hash of the right answers could be found by trying. */
export function signatureOf(lesson: Lesson): Required<Omit<LessonSignature, 'revision'>> {
  const { title, cluster, vary, stops } = lesson;
  const files = studentFilesOf(lesson);
  // Released versions left the removed options `literal` and `lenient` out of their hashes.
  const asWritten = (key: string, value: unknown): unknown => (key === 'literal' && value === true ? undefined : value);
  const { lenient, ...written }: ClusterOptions & { lenient?: unknown } = cluster ?? {};
  const options = lenient !== undefined && Object.keys(written).length === 0 ? undefined : cluster && written;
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
    setup: hash([options, vary, setup]),
    given: hash([texts, given]),
    ...lesson.hashes,
  };
}
