/** Homework is a lesson without its solutions. A student hands in what they did, never a score. */
import type { Act } from '../../model/protocol/act.ts';
import type { SavedChoices } from '../../model/protocol/choices.ts';
import type { Condition, Conditions } from '../../model/steps/conditions.ts';
import { type Lesson, MARKING_RULES, type Stop } from './lesson.ts';

/** What a student's link or a SCORM package holds. */
export interface Homework {
  readonly format: 'orrery-homework';
  readonly version: 1;
  readonly of: LessonSignature;
  /** The student cannot hand in without a student ID. */
  readonly needsId?: boolean;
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
  /** Tells apart two revisions of a lesson whose hashes are the same. The first hand-ins lack it. */
  readonly revision?: number;
}

/** The file that a student hands in. It is released, so fields may be added, and none may change its meaning. */
export interface HandIn {
  readonly format: 'orrery-hand-in';
  readonly version: 1;
  /** The rules of the release in which the work was begun. The files of the first three releases lack it. */
  readonly rules?: number;
  readonly student: string;
  readonly studentId?: string;
  readonly of: LessonSignature;
  /** Counts only for a lesson with `vary`. */
  readonly seed: number;
  /** One entry for each stop that the student has come to. */
  readonly stops: readonly StopWork[];
  /** By stop: predictions that were made before the student started from the beginning. They still count. */
  readonly earlier?: Readonly<Record<number, Choice>>;
  /**
   * `stops` as they were before the student went back to an earlier one, oldest first. Later commands may fail in the
   * cluster that has come of that, so a task that is done in one of these counts too.
   */
  readonly versions?: readonly (readonly StopWork[])[];
  /** By stop: the answers in the student's own words. */
  readonly written?: Readonly<Record<number, string>>;
  /** By label: whether the student's page showed a tick. It earns nothing, and tells marking where to look twice. */
  readonly ticks?: Readonly<Record<string, boolean>>;
  /** The generated names that the commands refer to, for an engine that would choose others. */
  readonly names: SavedChoices;
}

/** Whether the work was begun in a release that marked by other rules. */
export const isOfEarlierRules = ({ rules = 0 }: HandIn): boolean => rules < MARKING_RULES;

export interface Choice {
  readonly answer?: number;
  /** What that answer said, so that it is found again after the teacher has changed the order. */
  readonly answerText?: string;
}

export interface StopWork extends Choice {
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
  | { readonly touch: Act }
);

/** What the controls of a picture do. Those that have a command are typed, unless one control does both. */
export const TOUCHES = 'inject heal ask stopAsking evict drain etcd machine delete scale patch cordon apply'.split(' ');

/** Something that earns points. */
export interface Item {
  readonly stop: number;
  readonly kind: 'task' | 'goal' | 'question';
  /** Its place among the marks of its stop. */
  readonly mark: number;
  /** `2` for the goal or the question of the second stop, and `2.1` for its first task. */
  readonly label: string;
  readonly text: string;
  readonly points: number;
  /** A question that only the teacher can mark. */
  readonly isWritten?: true;
}

export const itemsOf = ({ stops }: Lesson): Item[] =>
  stops.flatMap(({ tasks = [], goal, question, writtenAnswer, name, intro = name }, stop): Item[] => {
    const label = String(stop + 1);
    if (goal) return [{ stop, kind: 'goal', mark: 0, label, text: goal.text, points: 1 }];
    if (writtenAnswer)
      return [
        { stop, kind: 'question', mark: -1, label, text: intro, points: writtenAnswer.points ?? 1, isWritten: true },
      ];
    const asked: Item[] = question
      ? [{ stop, kind: 'question', mark: -1, label, text: question.ask, points: question.points ?? 1 }]
      : [];
    return asked.concat(
      tasks.map(({ text, points = 1 }, mark) => ({
        stop,
        kind: 'task',
        mark,
        label: `${label}.${mark + 1}`,
        text,
        points,
      })),
    );
  });

/** The answer that counts at a stop. */
export const choiceAt = ({ stops, earlier }: HandIn, stop: number): Choice => earlier?.[stop] ?? stops[stop] ?? {};

export const MOST_WRITTEN = 4_000;

export const writtenAt = (work: HandIn | undefined, stop: number): string | undefined =>
  work?.written?.[stop]?.trim().slice(0, MOST_WRITTEN) || undefined;

/** Stands in for a condition that a student must not see. It never holds. */
export const WITHHELD: Condition = { any: [] };

export const isWithheld = (conditions: Conditions | undefined): boolean =>
  (conditions as Condition | undefined)?.any?.length === 0;

/** Whether the student works in the cluster at this stop. */
export const isWorkedOn = ({ tasks, goal }: Stop): boolean => (tasks ?? goal) !== undefined;
