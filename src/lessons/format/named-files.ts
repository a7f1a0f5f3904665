/** Which of a lesson's files its actions use, and which the reader gets. */
import { namesFile } from '../../model/steps/names-file.ts';
import type { Files, Step } from '../../model/steps/steps.ts';
import type { Lesson, Stop } from './lesson.ts';
import { editedIn } from './stop-files.ts';

/** With a quote after it, a `#` may be inside a string. */
const COMMENT = /(?:^|\s)#[^'"\n]*$/gm;

/** The files that actions apply, or name in a command. */
export const filesOfSteps = (files: Files, steps: readonly Step[]): string[] =>
  steps.flatMap((step) => {
    if (typeof step === 'string')
      return Object.keys(files).filter((name) => namesFile(step.replace(COMMENT, ''), name));
    return 'apply' in step && Object.hasOwn(files, step.apply) ? step.apply : [];
  });

/** The actions that a stop does by itself. */
export const ownStepsOf = ({ prepare = [], do: steps = [], control }: Stop): Step[] => [
  ...prepare,
  ...steps,
  ...[control, ...(control?.choices ?? [])].flatMap((one) => one?.do ?? []),
];

export const solutionsOf = ({ tasks = [], goal }: Stop): Step[] =>
  [...tasks, goal].flatMap((one) => one?.solution ?? []);

/** The files that the reader gets at a stop: those to edit, those that it lists, and those that its tasks need. */
export function filesHandedOutAt(files: Files, stop: Stop): string[] {
  const ofTasks = (stop.tasks ?? []).flatMap((task) => [...(task.files ?? []), ...filesOfSteps(files, task.solution)]);
  const wanted = [...(stop.files ?? []), ...ofTasks];
  return [...new Set([...editedIn(stop), ...Object.keys(files).filter((name) => wanted.includes(name))])];
}

/** The files that a student is given or that the lesson's own actions use. The others belong to solutions. */
export function studentFilesOf({ stops, files = {} }: Pick<Lesson, 'stops' | 'files'>): Files {
  const given = stops.flatMap((stop) => [...editedIn(stop), ...(stop.files ?? [])]);
  const ofSolutions = filesOfSteps(files, stops.flatMap(solutionsOf));
  const isUsedBy = (step: Step, name: string): boolean => {
    const mayBeObject = typeof step === 'string' && isWord(name) && ofSolutions.includes(name);
    return filesOfSteps(files, [step]).includes(name) && (!mayBeObject || showsAsFile(step, name));
  };
  const steps = stops.flatMap(ownStepsOf);
  return Object.fromEntries(
    Object.entries(files).filter(([name]) => given.includes(name) || steps.some((step) => isUsedBy(step, name))),
  );
}

/** In a command, a name such as `fix` or `web` may be that of an object. */
export const isWord = (name: string): boolean => /^[\p{L}\p{N}_-]+$/u.test(name) && !/.file$/.test(name);

/** A flag, a path or a program after which a word can only mean a file. */
const BEFORE_FILE = String.raw`(?:\s-[fk][ =]?|--(?:[\w-]*file\w*|values)[ =](?:[\w.-]+=)?|[.~]/|<\s*|(?:^|[;|&(\x60])\s*(?:cat|vim?|nano|(?:ba)?sh|source|cp|mv|less|diff|grep|sed|awk|head|tail|base64|chmod) (?:[^;|&\x60\n]* )?)`;

/** Whether a command makes it plain that such a word means the file. */
export const showsAsFile = (command: string, word: string, before = BEFORE_FILE): boolean =>
  new RegExp(String.raw`${before}["']?${word}(?!\.?[\p{L}\p{N}_/\-])`, 'mu').test(command);
