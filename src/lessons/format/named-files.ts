/** Which of a lesson's files its commands and sentences name. */
import { namesFile } from '../../model/steps/names-file.ts';
import type { Files, Step } from '../../model/steps/steps.ts';
import type { Stop } from './lesson.ts';
import { editedIn } from './stop-files.ts';

/** With a quote after it, a `#` may be inside a string. */
const COMMENT = /(?:^|\s)#[^'"\n]*$/gm;
/** A name such as `fix` or `web` may be a word of a sentence, or the name of an object. */
export const isWord = (name: string): boolean => /^[\p{L}\p{N}_-]+$/u.test(name) && !/.file$/.test(name);

/** A flag, a path, a command or a noun after which a word can only mean a file. */
const BEFORE_FILE = String.raw`(?:\s-[fk][ =]?|--(?:[\w-]*file\w*|values)[ =](?:[\w.-]+=)?|[.~]/|<\s*|\b(?:[Ff]ile|[Ss]cript|Datei|archivo|fichero) \x60?|(?:^|[;|&(\x60])\s*(?:cat|vim?|nano|(?:ba)?sh|source|cp|mv|less|diff|grep|sed|awk|head|tail|base64|chmod) (?:[^;|&\x60\n]* )?)["']?`;

/** Whether a text makes it plain that such a word means the file. */
export const showsAsFile = (text: string, word: string): boolean =>
  new RegExp(String.raw`${BEFORE_FILE}${word}(?!\.?[\p{L}\p{N}_/\-])`, 'mu').test(text);

/** The files that any of the texts names. */
export const filesNamedIn = (files: Files, texts: readonly string[]): string[] =>
  Object.keys(files).filter((name) => texts.some((text) => namesFile(text, name)));

/** The files that actions apply, or name in a command. */
export const filesOfSteps = (files: Files, steps: readonly Step[]): string[] =>
  steps.flatMap((step) => {
    if (typeof step === 'string') return filesNamedIn(files, [step.replace(COMMENT, '')]);
    return 'apply' in step && Object.hasOwn(files, step.apply) ? step.apply : [];
  });

/** The actions that a stop does by itself. */
export const ownStepsOf = ({ prepare = [], do: steps = [], control }: Stop): Step[] => [
  ...prepare,
  ...steps,
  ...[control, ...(control?.choices ?? [])].flatMap((one) => one?.do ?? []),
];

/** The files that the reader gets at a stop: those to edit, and those that its text or its tasks name. */
export function filesHandedOutAt(files: Files, stop: Stop): string[] {
  if (stop.tasks === undefined && stop.edit === undefined) return [];
  return [...new Set([...editedIn(stop), ...filesNamedIn(files, textsIn([stop.intro, stop.tasks]))])];
}

export const textsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : typeof value === 'object' && value ? Object.values(value).flatMap(textsIn) : [];
