/** Homework is a lesson without its solutions. A student hands in what they did, never a score. */
import type { SavedChoices } from '../choices.ts';
import type { Condition, Conditions, Lesson, Stop } from './lesson.ts';

/** What a student's link or a SCORM package holds. */
export interface Homework {
  readonly format: 'orrery-homework';
  readonly version: 1;
  readonly of: LessonSignature;
  readonly lesson: Lesson;
}

/** Recognises a lesson after the teacher has corrected it. */
export interface LessonSignature {
  readonly title: string;
  /** Hashes: of the names of its stops, and of all that it does to the cluster. */
  readonly stops: string;
  readonly setup: string;
  /** A hash of the rest that the student's cluster depends on, above all the files. The first hand-ins lack it. */
  readonly given?: string;
}

/** The file that a student hands in. It is released, so fields may be added, and none may change its meaning. */
export interface HandIn {
  readonly format: 'orrery-hand-in';
  readonly version: 1;
  readonly student: string;
  readonly of: LessonSignature;
  /** Counts only for a lesson with `vary`. */
  readonly seed: number;
  /** One entry for each stop that the student has come to. */
  readonly stops: readonly StopWork[];
  /** The generated names that the commands refer to, for an engine that would choose others. */
  readonly names: SavedChoices;
}

export interface StopWork {
  readonly answer?: number;
  /** What that answer said, so that it is found again after the teacher has changed the order. */
  readonly answerText?: string;
  /** The student has started the stop's own actions. */
  readonly isPlayed?: boolean;
  readonly inputs?: readonly StudentInput[];
  /** For how long the cluster ran while the student worked. */
  readonly ms?: number;
}

/** All that the page lets a student do. `ms` counts from the moment at which the stop was shown. */
export type StudentInput = { readonly ms: number } & (
  | { readonly type: string; readonly terminal: string }
  | { readonly leaveEditor: string | null; readonly terminal: string }
  | { readonly download: string; readonly status: number; readonly terminal: string; readonly url?: string }
  | { readonly save: string; readonly text: string }
);

/** Something that earns points. */
export interface Item {
  readonly stop: number;
  readonly kind: 'task' | 'goal' | 'question';
  /** `2` for the goal or the question of the second stop, and `2.1` for its first task. */
  readonly label: string;
  readonly text: string;
  readonly points: number;
}

export const itemsOf = ({ stops }: Lesson): Item[] =>
  stops.flatMap(({ tasks = [], goal, question }, stop): Item[] => {
    const label = String(stop + 1);
    if (goal) return [{ stop, kind: 'goal', label, text: goal.text, points: 1 }];
    if (question && tasks.length === 0) return [{ stop, kind: 'question', label, text: question.ask, points: 1 }];
    return tasks.map(({ text, points = 1 }, i) => ({ stop, kind: 'task', label: `${label}.${i + 1}`, text, points }));
  });

/** Stands in for a condition that a student must not see. It never holds. */
export const WITHHELD: Condition = { any: [] };

export const isWithheld = (conditions: Conditions | undefined): boolean =>
  (conditions as Condition | undefined)?.any?.length === 0;

/** Whether the student works in the cluster at this stop. */
export const isWorkedOn = ({ tasks, goal }: Stop): boolean => (tasks ?? goal) !== undefined;
