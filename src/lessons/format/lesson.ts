/** A lesson as its file says it. What each field means stands in schema.ts and in docs/teachers/lessons.md. */

import type { ClusterOptions } from '../../model/cluster.ts';
import type { Conditions } from '../../model/steps/conditions.ts';
import type { Files, Finding, Names, Reading, Slider, Step } from '../../model/steps/steps.ts';
import type { Difficulty, Domain, Topic } from './curriculum.ts';

export const MAX_LESSON_BYTES = 1_000_000;

/** Raise it whenever the same work would get other marks. The gradebook then tells the teacher of earlier hand-ins. */
export const MARKING_RULES = 5;

/** How many seeds `kube-orrery check` plays, unless it is told a number. */
export const CHECKED_SEEDS = 10;

export interface Lesson {
  /** src/lessons/released/upgrade.ts turns the files of format 1 into this one. */
  readonly lesson: 2;
  /** Raised when its stops are rewritten, so that a place that was saved in the old ones opens in their text. */
  readonly revision?: number;
  /** The hashes of an older file as it is written, where converting it has changed them. */
  readonly hashes?: { readonly setup: string; readonly given: string };
  readonly title: string;
  readonly tagline?: string;
  readonly description?: string;
  readonly minutes?: number;
  /** A stop with `prepare` needs nothing from the stops before it. */
  readonly independentStops?: boolean;
  readonly parts?: readonly string[];
  /** The lessons of Learn that explain what happened underneath, by name. */
  readonly explainedIn?: readonly string[];
  /** What the reader can do after it, and the commands for that. */
  readonly learned?: readonly string[];
  readonly commands?: readonly Command[];
  readonly topic?: Topic;
  readonly difficulty?: Difficulty;
  readonly domains?: readonly Domain[];
  readonly cluster?: ClusterOptions;
  readonly vary?: Readonly<Record<string, Variation>>;
  readonly files?: Files;
  readonly stops: readonly Stop[];
}

export interface Command {
  readonly run: string;
  readonly text: string;
}

/** Whole numbers such as `8000..8999`, or a list of values or of names that belong together. */
export type Variation = string | readonly (string | number | Names)[];

/** What helps with a stop, or with one of its tasks. */
export interface Aids {
  /** YAML or a command, shown as it is. */
  readonly example?: string;
  /** The lines of the file and of the output that have this text are highlighted. */
  readonly mark?: string;
}

/** What the course's troublemaker says while a stop is open, and once it is solved. */
export interface CookLines {
  readonly taunt?: string;
  readonly defeat?: string;
}

export type Passage = 'intro' | 'say';

/** The name of an object or a node, the tag of an image, a number of pods, or `nodes`, `placement` or `requests`. */
export type Assumption = string | number;

export interface Stop extends Aids {
  readonly name: string;
  readonly prepare?: readonly Step[];
  /** Why `prepare` removes or changes what the reader has made. */
  readonly prepareReason?: string;
  readonly let?: Readonly<Record<string, Finding>>;
  readonly intro?: string;
  /** What has to hold for `intro` to be true, and for `say`. */
  readonly introIf?: Conditions;
  readonly sayIf?: Conditions;
  /** What its sentences take for granted: those before and beside the work, and those after it. */
  readonly assumes?: Readonly<Partial<Record<Passage, readonly Assumption[]>>>;
  /** Lines that Present mode shows in the picture's place, below the stop's name. */
  readonly bullets?: readonly string[];
  /** How the same thing is done in Docker. */
  readonly docker?: string;
  readonly cook?: CookLines;
  /** Customers are unhappy with a page that contains this text. */
  readonly wrongPage?: string;
  readonly question?: Question;
  /** In homework, the student answers the `intro` in their own words, and the teacher gives the points. */
  readonly writtenAnswer?: { readonly points?: number; readonly expected?: string };
  /** The stop ends then, whatever is still under way. */
  readonly endsAfterSeconds?: number;
  readonly button?: string;
  /** The part of the picture on which the button stands. */
  readonly buttonAt?: string;
  /** The reader types the first command. */
  readonly typed?: boolean;
  readonly do?: readonly Step[];
  readonly until?: Conditions;
  readonly say?: string;
  readonly show?: readonly string[];
  readonly look?: readonly string[];
  /** The address of the view that is shown from here on. */
  readonly view?: string;
  /** What is chosen in the picture when the stop begins. */
  readonly choices?: Readonly<Record<string, string>>;
  /** In Present mode, each step of its story waits for a press. */
  readonly stepwise?: boolean;
  /** The controls of the picture that the reader can use: all, or those with these ids. */
  readonly touch?: boolean | readonly string[];
  /** Whether the picture's own note says what to try. */
  readonly nudge?: boolean;
  /** Whether the users' browser stands beside the picture from here on. */
  readonly shop?: boolean;
  /** How fast the cluster runs while the reader works on the tasks. */
  readonly speed?: number;
  readonly notes?: string;
  /** How long a speaker should take for it. */
  readonly minutes?: number;
  readonly control?: Control;
  readonly goal?: Goal;
  readonly exam?: Exam;
  readonly outage?: Outage;
  readonly tasks?: readonly Task[];
  /** The files that the reader can edit beside the tasks. */
  readonly edit?: string | readonly string[];
  /** Further files of the lesson that the reader gets, also in homework. */
  readonly files?: readonly string[];
  /** The command line that the button "Send a request" runs. */
  readonly request?: string;
  /** Beside tasks, the picture shows only these objects from here on: `Kind`, `Kind/name`, `used` or `all`. */
  readonly objects?: readonly string[];
}

/** Something that has to hold during a whole attempt, and the sentence that says what happened if it did not. */
export interface Invariant {
  readonly holds: Conditions;
  readonly broken: string;
}

/** How a task, a goal or a task of an exam is marked, beyond its conditions. */
export interface Marked {
  readonly always?: readonly Invariant[];
  /** Whether the work has to survive the replacement of its pods. Marking works that out if it is absent. */
  readonly lasts?: boolean;
}

/** The names and values of an exercise that its reader has been given. Finding any other may be part of the work. */
export type Told = 'all' | readonly (string | number)[];

export interface Task extends Marked, Aids {
  readonly text: string;
  readonly told?: Told;
  /** The task is done once this holds, however the reader got there. */
  readonly until: Conditions;
  /** It counts only once the task before it is done. Other tasks can be done in any order. */
  readonly afterPrevious?: boolean;
  /** The stop's question is answered once this task is done, and not only after the last. */
  readonly showsAnswer?: boolean;
  /** False where the outline of what the solution adds would give a puzzle away. */
  readonly target?: boolean;
  /** False if it is done in the terminal although its stop has controls, or the ids of the controls that it needs. */
  readonly touch?: boolean | readonly string[];
  readonly hints?: readonly Hint[];
  /** Files of the lesson that its hints need. Homework leaves them out, like those that its solution uses. */
  readonly files?: readonly string[];
  readonly solution: readonly Step[];
  /** Its weight in a score; 1 if it is left out. */
  readonly points?: number;
}

export interface Hint {
  /** The hint describes a mistake, and is shown only while this holds. */
  readonly when?: Conditions;
  readonly text: string;
  /** The mistake cannot be undone in the cluster, so the hint offers to start the stop again. */
  readonly rewind?: boolean;
}

export interface Question {
  readonly ask: string;
  readonly answers: readonly Answer[];
  readonly evidence?: Evidence;
  /** Its weight in a score; 1 if it is left out. */
  readonly points?: number;
}

/** Where the reader can see the right answer, once the stop is over. */
export interface Evidence {
  readonly text: string;
  /** The view in which it can be seen, if that is not the stop's own. */
  readonly view?: string;
  /** The parts of the picture that are outlined. */
  readonly look?: readonly string[];
  /** The printed lines that have this text are marked. */
  readonly mark?: string;
}

/** The answer of somebody who does not know. */
export const DONT_KNOW = -1;

export interface Answer {
  readonly text: string;
  readonly right?: boolean;
  readonly misconception?: string;
  /** What is said to somebody who has chosen it. */
  readonly reply?: string;
  /** Absent where the cluster does not decide the question. */
  readonly happens?: Conditions;
  /** The right answer is meant to be true only at the end of the stop. */
  readonly momentary?: boolean;
}

export const FIGURES = ['room', 'members', 'pods', 'rules', 'requests', 'chain', 'timeline', 'terminal'] as const;

export type TrialChart = (typeof FIGURES)[number];

/** Its value is a number of the slider, or the place of a choice, from 0. */
export interface Control {
  readonly label: string;
  readonly slider?: Slider;
  readonly choices?: readonly Choice[];
  readonly start?: number;
  readonly asked?: number;
  readonly do?: readonly Step[];
  readonly seconds?: number;
  readonly figures: readonly TrialChart[];
  readonly readings?: readonly Reading[];
}

export interface Choice {
  readonly label: string;
  readonly cluster?: ClusterOptions;
  readonly do?: readonly Step[];
}

export interface Exam {
  readonly minutes: number;
  /** The share of the points that passes, in percent. */
  readonly pass: number;
  readonly tasks: readonly ExamTask[];
}

export interface ExamTask extends Marked {
  readonly title: string;
  readonly text: string;
  readonly domain: Domain;
  readonly points: number;
  /** The lessons of Learn that teach it, by their file names. */
  readonly lessons?: readonly string[];
  readonly prepare?: readonly Step[];
  /** Each earns an equal share of the points. */
  readonly checks: readonly { readonly text: string; readonly until: Conditions }[];
  readonly solution: readonly Step[];
}

/** For how long a goal has to last, unless it says so. */
export const GOAL_SECONDS = 10;

export interface Goal extends Marked {
  readonly text: string;
  /** Without it, the goal is that the users' requests are answered. */
  readonly until?: Conditions;
  readonly told?: 'all';
  readonly seconds?: number;
  readonly also?: Conditions;
  readonly unmet?: string;
  /** The first whose `when` holds takes the place of `unmet`. */
  readonly unmetIf?: readonly { readonly when: Conditions; readonly text: string }[];
  readonly hints: readonly { readonly text: string; readonly mark?: string }[];
  readonly solution: readonly Step[];
  /** A command whose output shows what is wrong, and changes once that is fixed. */
  readonly symptom?: string;
  readonly cause?: Cause;
  readonly wrongFixes?: readonly { readonly text: string; readonly do: readonly Step[] }[];
}

/** What is shown once a goal is met, from the cluster as it was while it was broken. */
export interface Cause {
  readonly view?: string;
  readonly look: readonly string[];
  readonly commands: readonly { readonly run: string; readonly mark: string; readonly text?: string }[];
}

/** What a stop's `do` sets off, and what the reader can try against it. */
export interface Outage {
  /** The public post-mortem that it is modelled on. */
  readonly source: { readonly title: string; readonly by: string; readonly url: string };
  /** How the model differs from what happened. */
  readonly simplified: string;
  /** How long a run lasts after the trigger. */
  readonly seconds: number;
  /** The name of the users whose requests are charted. By default all count. */
  readonly users?: string;
  /** From the first cause to the harm, which is the last. */
  readonly chain: readonly { readonly text: string; readonly when: Conditions }[];
  /** What has to hold at the end of a run for a fix to count, and what is said if it does not. */
  readonly also?: Conditions;
  readonly unmet?: string;
  readonly fixes: readonly Fix[];
}

export interface Fix {
  readonly label: string;
  readonly do: readonly Step[];
  readonly works: boolean;
  /** Why it works, or why not; and what the check verifies of that at the end of the run. */
  readonly text: string;
  readonly shows?: Conditions;
}

/** The value that a control has before anybody touches it. */
export const startOf = ({ start, slider }: Control): number => start ?? slider?.from ?? 0;

/** The parts that are drawn at a stop: its own, or those of the last stop that named any; undefined for all. */
export function shownAt({ stops }: Lesson, index: number): readonly string[] | undefined {
  const parts = stops.slice(0, index + 1).findLast(({ show }) => show !== undefined)?.show;
  return parts?.includes('all') ? undefined : parts;
}

/** The objects that are drawn at a stop: its own, or those of the last stop that named any; undefined for all. */
export function objectsAt({ stops }: Lesson, index: number): readonly string[] | undefined {
  const objects = stops.slice(0, index + 1).findLast((stop) => stop.objects !== undefined)?.objects;
  return objects?.includes('all') ? undefined : objects;
}

/** The view of a stop: its own, or that of the last stop that named one. A lesson that names none leaves it to the reader. */
export function viewAt({ stops }: Lesson, index: number): string | undefined {
  if (stops.every(({ view, question }) => (view ?? question?.evidence?.view) === undefined)) return undefined;
  return stops.slice(0, index + 1).findLast(({ view }) => view !== undefined)?.view ?? 'machines';
}

/** The ids of the controls that a stop allows in its picture, which may end in `*`. */
export const controlsOf = (stop: Stop | undefined): readonly string[] =>
  stop?.touch === true ? ['*'] : stop?.touch || [];
