import type { Task } from '../../../lessons/format/lesson.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';

/** What the editor knows about a file, for the task's feedback. */
export interface Draft {
  /** It has changed since the stop began or it was last applied, and the cluster has something else. */
  readonly isUnapplied?: boolean;
  /** The command that was the reader's latest when the file last changed. */
  readonly editedAfter?: string;
  /** The editor's sentence about a mistake that it can correct. */
  readonly mistake?: string;
  /** Pastes lines below the marked one. Without that, a touch screen pastes them at the end. */
  readonly insert?: (lines: string) => void;
}

/** By the name of the file. */
export const draftsStore = perSession(() => createImmerStore<Readonly<Record<string, Draft | undefined>>>({}));

export const appliesFile = (line: string, name: string): boolean =>
  /\b(apply|create|replace) /.test(line) && line.split(/[\s;=]+/).includes(name);

/** Whether a task is done by applying a file. */
export const needsApply = ({ solution }: Task, name: string): boolean =>
  solution.some((step) => typeof step === 'string' && step.includes('kubectl apply') && appliesFile(step, name));
