/** Tasks are what the reader does in a stop. They are marked from the state of the cluster. */

import { HIDDEN_TERMINAL } from '../laptop.ts';
import type { Act } from '../protocol/act.ts';
import { sh, withInput } from '../text/shell-word.ts';
import type { Lesson, Step, Stop, Task } from './lesson.ts';
import { editedIn } from './stop-files.ts';

/** Errors that beginners meet in any lesson, by what is printed. The first that matches counts. */
export const COMMON_MISTAKES = {
  kind: 'no matches for kind',
  compose: 'kind not set',
  syntax: 'error converting YAML to JSON',
  env: 'of type v1.EnvVar',
  list: 'cannot unmarshal array',
  map: 'cannot unmarshal object',
  keys: 'of type v1.',
  entries: 'of type []',
  pairs: 'of type map[',
  type: 'cannot unmarshal',
  immutable: 'field is immutable',
  fixedPod: 'pod updates may not change fields',
  field: 'unknown field',
  resource: "doesn't have a resource type",
  dashes: 'exec [POD] [COMMAND] is not supported',
} as const;

export type CommonMistake = keyof typeof COMMON_MISTAKES;

/** The common mistake that an error, or a command's output, tells of. */
export const mistakeOf = (output: string): CommonMistake | undefined =>
  (Object.keys(COMMON_MISTAKES) as CommonMistake[]).find((name) => output.includes(COMMON_MISTAKES[name]));

const ERROR_LINE =
  /^(error\b|Error\b|The \S+ "\S+" is invalid(: ?\n)?|Unable to connect|curl: \(|wget: |\S+: .*not found$).*/m;
/** What kubectl puts before the reason: the file, the status and the type. */
const PREAMBLE =
  /^.*?(cannot be handled as a \w+|error validating data|error converting YAML to JSON|error when \w+ "[^"]*"(?!.*handled as)): /;
const ERROR_LENGTH = 160;

/** The first error in a command's output, without its preamble and cut to about two lines. */
export function errorIn(output: string): string | undefined {
  const error = ERROR_LINE.exec(output)?.[0].replace(PREAMBLE, '… ');
  return error && error.length > ERROR_LENGTH ? `${error.slice(0, ERROR_LENGTH).replace(/ \S*$/, '')} …` : error;
}

/** Why an attempt does not pass, whatever its conditions say now. */
export type FailedAttempt =
  /** `text` is the sentence of an invariant. */
  | { readonly why: 'broken'; readonly text: string }
  | { readonly why: 'stopped'; readonly app: string }
  | { readonly why: 'early' }
  /** `name` is a Service that leads to a new app instead of its own. */
  | { readonly why: 'redirected'; readonly name: string }
  /** `name` is a Service, a policy or a budget that selects one revision of its pods. */
  | { readonly why: 'revision-selected'; readonly name: string }
  /** `name` is a Deployment that would bring the fault back if it were resumed. */
  | { readonly why: 'paused'; readonly name: string }
  /** `name` is a workload whose probe succeeds without its app. */
  | { readonly why: 'empty-probe'; readonly name: string }
  /** `pods` are replaced to bring the fault back, as `namespace/name`. `isShown`: also in the reader's own cluster. */
  | { readonly why: 'relapse'; readonly pods: readonly string[]; readonly isShown?: true };

export interface TaskMark {
  readonly isDone: boolean;
  readonly failure?: FailedAttempt;
  /** It was done before its turn. This is a hash of what it had counted then, which changes when it is done again. */
  readonly early?: number;
  /** The index of the first hint whose `when` holds now. */
  readonly hint?: number;
  /** What the latest command got wrong, where no hint is about its output. */
  readonly mistake?: CommonMistake;
}

/** Whether the reader has tasks to do anywhere in a lesson. */
export const isHandsOn = ({ stops }: Lesson): boolean => stops.some(({ tasks }) => tasks !== undefined);

/** The points of the tasks that are done, and of all. */
export function scoreOf(tasks: readonly Task[], marks: readonly TaskMark[]): { earned: number; possible: number } {
  const sum = (some: readonly Task[]): number => some.reduce((all, { points = 1 }) => all + points, 0);
  return { earned: sum(tasks.filter((_, i) => marks[i]?.isDone)), possible: sum(tasks) };
}

/** The lines that write a file when they are typed. */
export function linesToWrite(path: string, text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal would take these for Ctrl-C and Ctrl-D.
  const lines = text.replace(/[\x03\x04]/g, '').trimEnd();
  return `${withInput(sh`cat > ${path}`, lines, 'END_OF_FILE')}\n`;
}

/** Writes a file into the laptop's home directory, at a terminal that is not shown. */
export const writeFileAct = (name: string, text: string): Act => ({
  act: 'type',
  terminal: HIDDEN_TERMINAL,
  text: linesToWrite(name, text),
});

/** Whether the users' browser is shown at a stop: as it says, or as the last stop that said so. */
export const hasShopAt = ({ stops }: Lesson, index: number): boolean =>
  stops.slice(0, index + 1).findLast(({ shop }) => shop !== undefined)?.shop === true;

/** A task of a step with controls is done in the picture, unless it names a command, or its solution needs a file. */
export function isForPicture(stop: Stop, { text, example = stop.example, solution }: Task): boolean {
  const needsFile = (step: Step): boolean =>
    typeof step === 'string' ? editedIn(stop).some((name) => step.includes(name)) : 'write' in step || 'apply' in step;
  const isTyped = example !== undefined || /kubectl|Ctrl-C/.test(text) || solution.includes(stop.request ?? '');
  return Boolean(stop.touch) && !isTyped && solution.length > 0 && !solution.some(needsFile);
}

/** The commands and files of a solution, as the reader would type them. */
export const solutionLines = (steps: readonly Step[]): string[] =>
  steps.flatMap((step) => {
    if (typeof step === 'string') return `$ ${step.trim()}`;
    if ('apply' in step) return step.apply.includes(':') ? step.apply.trimEnd() : sh`$ kubectl apply -f ${step.apply}`;
    return 'write' in step ? Object.entries(step.write).map(([name, text]) => `# ${name}\n${text.trimEnd()}\n`) : [];
  });
