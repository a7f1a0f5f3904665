/** Tasks are what the reader does in a stop. They are marked from the state of the cluster. */

import type { Step } from '../../model/steps/steps.ts';
import type { CommonMistake } from '../../model/text/common-mistakes.ts';
import { sh } from '../../model/text/shell-word.ts';
import type { Lesson, Stop, Task } from './lesson.ts';
import { editedIn } from './stop-files.ts';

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

/** The part of a task or a goal that is not met, in the terms of what the reader's cluster has. */
export interface Shortfall {
  readonly why:
    | 'missing'
    | 'misnamed'
    | 'elsewhere'
    | 'image'
    | 'replicas'
    | 'ready'
    | 'volumes'
    | 'field'
    | 'unset'
    | 'unpulled'
    | 'unlisted';
  readonly kind: string;
  readonly name: string;
  readonly field?: string;
  /** The value that is wrong, unless it is too long to quote. */
  readonly found?: string;
}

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

/** Whether the users' browser is shown at a stop: as it says, or as the last stop that said so. */
export const hasShopAt = ({ stops }: Lesson, index: number): boolean =>
  stops.slice(0, index + 1).findLast(({ shop }) => shop !== undefined)?.shop === true;

/** A task of a stop with controls is done in the picture, unless it says otherwise, or it needs a command or a file. */
export function isForPicture(stop: Stop, { touch, example = stop.example, solution }: Task): boolean {
  const needsFile = (step: Step): boolean =>
    typeof step === 'string' ? editedIn(stop).some((name) => step.includes(name)) : 'write' in step || 'apply' in step;
  const isTyped = touch === false || example !== undefined || solution.includes(stop.request ?? '');
  return Boolean(stop.touch) && !isTyped && solution.length > 0 && !solution.some(needsFile);
}

/** The commands and files of a solution, as the reader would type them. */
export const solutionLines = (steps: readonly Step[]): string[] =>
  steps.flatMap((step) => {
    if (typeof step === 'string') return `$ ${step.trim()}`;
    if ('apply' in step) return step.apply.includes(':') ? step.apply.trimEnd() : sh`$ kubectl apply -f ${step.apply}`;
    return 'write' in step ? Object.entries(step.write).map(([name, text]) => `# ${name}\n${text.trimEnd()}\n`) : [];
  });
