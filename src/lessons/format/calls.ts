/** What the runner asks of the engine about a lesson, and what it is answered. */

import type { KubernetesObject } from '../../model/api/object.ts';
import type { Target } from '../../model/pictures/target.ts';
import type { DetourStart } from '../../model/protocol/detour.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { Run } from '../../model/runs/run.ts';
import type { ClusterOptions } from '../../model/state/options.ts';
import type { Condition, Conditions, Range } from '../../model/steps/conditions.ts';
import type { PrintedLine } from '../../model/steps/printed-lines.ts';
import type { Setback } from '../../model/steps/setback.ts';
import type { Files, Names, Step } from '../../model/steps/steps.ts';
import type { SchedulingDecision } from '../../model/views/scheduler.ts';
import type { SecondTally } from '../../model/views/users.ts';
import type { Comparison, ComparisonQuestion } from './comparison.ts';
import type { ExamResult } from './exam.ts';
import type { HandIn } from './homework.ts';
import type { Lesson, Stop } from './lesson.ts';
import type { OutageRun } from './outage.ts';
import type { FailedAttempt, Shortfall, TaskMark } from './tasks.ts';

/** A stop with all that it refers to. */
export interface StopData {
  readonly stop: Stop;
  readonly files: Files;
  readonly names: Names;
}

/** A stop that is prepared: when, and with which names. */
export interface Entry {
  readonly at: number;
  readonly names: Names;
  /** When its preparation began, which is when the stop before it was left. */
  readonly from?: number;
  /** A file of the stop's editor that was on the laptop, and to which the preparation has given another content. */
  readonly replacedFile?: string;
  /** The keys of the objects that the preparation has deleted, and of those that it has changed. */
  readonly removed?: readonly string[];
  readonly changed?: readonly string[];
  /** How many characters each terminal had shown by then. */
  readonly printed?: Readonly<Record<string, number>>;
}

/** A stop with tasks, with the time at which it was entered and the marks so far. */
export interface TaskQuestion {
  readonly stopData: StopData;
  readonly since: number;
  readonly marks: readonly TaskMark[];
  /** So much time passes first. */
  readonly passMs?: number;
  /** The reader's terminal. Solutions are typed there, if it is free. */
  readonly terminal?: string;
  /** Asks for `underWay`. */
  readonly looksAhead?: boolean;
}

export interface EditedFile {
  readonly name: string;
  readonly text: string;
  /** Its text when the stop was entered. */
  readonly original: string;
}

export interface TaskReport {
  readonly marks: readonly TaskMark[];
  readonly files: readonly EditedFile[];
  readonly latest?: LatestCommand;
  readonly damage?: Damage;
  /** The index of the open task, if it only needs time. */
  readonly underWay?: number;
  /** The same, but also if that time is too short to say anything about it. */
  readonly needsNoMore?: number;
  /** What the reader has got wrong in the open task. */
  readonly shortfall?: Shortfall;
}

/** An object that the stop began with is gone or changed, although no task asks for that. */
export interface Damage {
  readonly kind: string;
  readonly name: string;
  readonly isGone: boolean;
}

/** The last command of this stop in the reader's terminal, and the beginning of its output. */
export interface LatestCommand {
  readonly line: string;
  readonly output: string;
}

/** Far enough beyond a stop to know whether its last step is also the last of its story. */
export const LOOK_BEYOND_MS = 7_000;

/** From the acts of a stop to the moment at which it is reached, in virtual time. */
export interface StopRun {
  readonly since: number;
  readonly end: number;
  /** When the last of its main steps is over. */
  readonly lastStepAt?: number;
  readonly printed: readonly PrintedLine[];
  /** For each answer, whether it has happened by then. */
  readonly happened: readonly boolean[];
}

/** A copy of the cluster after a control's value was tried in it. */
export interface Trial extends StopRun {
  readonly nodes: readonly KubernetesObject[];
  readonly pods: readonly KubernetesObject[];
  /** Names of those that were made. */
  readonly made: readonly string[];
  /** Addresses that the Services of `default` list as ready; absent without a Service. */
  readonly listed?: readonly string[];
  /** Where each worker's rules for these Services lead. */
  readonly rules: readonly {
    readonly node: string;
    readonly isKeptUp: boolean;
    readonly addresses: readonly string[];
  }[];
  readonly members: readonly { readonly host: string; readonly role: string; readonly revision: number }[];
  /** About the pod that was made. */
  readonly decision?: SchedulingDecision;
  readonly requests: readonly SecondTally[];
  /** For each reading of the control, how it began and every change of it. */
  readonly readings: readonly (readonly Sample[])[];
}

export interface Sample {
  readonly at: number;
  readonly value: number;
  readonly holds: boolean;
}

/** A stop for something that was done in a run, still without its sentences. */
export interface DraftedStop extends Pick<Stop, 'prepare' | 'let' | 'do' | 'endsAfterSeconds'> {
  /** The command line, as it was typed. */
  readonly command?: string;
  /** The steps of its story, each with the time since the stop began. */
  readonly steps: readonly (Pick<Beat, 'fact' | 'objects'> & { readonly ms: number })[];
  /** The steps that would have followed, had the next action not come first. */
  readonly unfinished?: DraftedStop['steps'];
  /** The keys of the objects of its first step that exist both before and after the stop. */
  readonly subjects: readonly string[];
  /** The components that run nowhere when it ends. */
  readonly stopped?: readonly string[];
  /** What the command has printed. */
  readonly output: readonly string[];
  readonly changesNothing?: boolean;
  /** The command has failed with the first thing that it tried. */
  readonly isRefused?: boolean;
}

export interface Draft {
  readonly cluster: ClusterOptions;
  readonly stops: readonly DraftedStop[];
  /** Typos, and what cannot be played again. */
  readonly leftOut: readonly string[];
}

export interface DraftProgress {
  readonly tried: number;
  readonly all: number;
  /** Of the action that is tried next. */
  readonly title: string;
  /** The whole lesson with the run's own seed, while other seeds are still being tried. */
  readonly early?: Draft;
}

export interface GradeQuestion {
  readonly lesson: Lesson;
  readonly work: HandIn;
  /** Whether the run is wanted too, to be looked at or continued. */
  readonly withRun?: boolean;
}

/** One thing that a task asks for, as it was at the end of the student's work on it. */
export interface Check {
  readonly condition: Condition;
  /** The one path in the condition's `where` that this is about. */
  readonly field?: string;
  readonly isMet: boolean;
  readonly wanted: Range;
  /** Negative if it could not be tried. */
  readonly count: number;
  /** The value of that field, or the objects that come near the condition. */
  readonly instead?: string;
  readonly cause?: Cause;
  /** The check is about the attempt as a whole, and has no condition of its own. */
  readonly failure?: FailedAttempt;
}

/** Why a check is not met. `name` is that of a pod or a Service, and `detail` is the value that is at fault. */
export interface Cause {
  readonly why: 'unplaced' | 'image' | 'imageName' | 'waiting' | 'selector' | 'unready' | 'inside' | 'policy' | 'port';
  readonly name: string;
  readonly detail: string;
  /** The object was there when the stop began, so finding this cause may be the task. */
  readonly isOfExercise?: boolean;
}

export interface Grade {
  /** For each item of the lesson. */
  readonly done: readonly boolean[];
  /** For each task and goal that the student has come to and not done, at the place of its item. */
  readonly checks: readonly (readonly Check[] | undefined)[];
  /** Inputs that the page does not offer at their stop. They were not replayed. */
  readonly ignored: number;
  /** Generated names in the student's commands that do not come up in the replay, which therefore differs from their run. */
  readonly unknown: readonly string[];
  /** The first component that failed in the replay, by a bug in the model. */
  readonly crashed?: string;
  /** The replay ended early at this stop, because the lesson could not go on there or the work passed a limit. */
  readonly end?: { readonly stop: number; readonly why: 'stuck' | 'too-long' | 'too-much' };
  readonly visits: readonly (Entry & { readonly stopRun?: StopRun; readonly marks?: readonly TaskMark[] })[];
  readonly run?: Run;
}

/** A solution with a `wrong` value for the `right` one, or something `wrong` that is done to the object `right`. */
export interface WrongWork {
  readonly what:
    | 'image'
    | 'port'
    | 'count'
    | 'value'
    | 'dry-run'
    | 'failed'
    | 'deleted'
    | 'recreated'
    | 'scaled'
    | 'cordoned'
    | 'emptied'
    | 'unanswered'
    | 'bypassed'
    | 'imitated'
    | 'misplaced'
    | 'lacking'
    | 'paused'
    | 'left'
    | 'pods-edited'
    | 'pods-copied'
    | 'pods-deleted'
    | 'pinned'
    | 'scaled-by-hand'
    | 'endpoints-forced'
    | 'file-written'
    | 'shrunk'
    | 'unprotected'
    | 'reordered'
    | 'granted'
    | 'overgranted';
  readonly right: string;
  readonly wrong: string;
  /** What was typed for a wrong fix. */
  readonly commands?: string;
}

/** Something that is untrue or unfair in a lesson, although the lesson plays. */
export interface Doubt {
  readonly kind:
    | 'never-true'
    | 'also-true'
    | 'passing'
    | 'idle'
    | 'partial'
    | 'dry-run'
    | 'cordoned'
    | 'out-of-order'
    | 'skipped'
    | 'dependent'
    | 'builds-on'
    | 'imitated'
    | 'misnamed'
    | 'unlisted'
    | 'wrong-fix'
    | 'wrong-work';
  readonly stop: number;
  /** The field of the stop: `tasks[1].until`. */
  readonly path: string;
  /** The text of the answer or the task. */
  readonly about: string;
  /** The step of the solution that is not needed, or the part of the condition that holds too early or repeats an earlier task. */
  readonly part?: string;
  /** The wrong work that passes the task, and an `until` in YAML that none of it passes. */
  readonly passedBy?: readonly WrongWork[];
  readonly tighter?: string;
  /** Further fields in YAML that rule out wrong fixes. */
  readonly additions?: readonly string[];
}

export interface Review {
  readonly doubts: readonly Doubt[];
  /** Where the lesson cannot go on. */
  readonly end?: { readonly stop: number; readonly setback: Setback };
}

export interface ActionsOfRun {
  readonly cluster: ClusterOptions;
  readonly actions: readonly {
    readonly at: number;
    readonly step: Step;
    readonly hasFailed?: boolean;
    /** It is a command without which the run would be the same. */
    readonly leavesNoTrace?: boolean;
  }[];
  /** Those whose names were generated. */
  readonly pods: readonly { readonly name: string; readonly namespace: string }[];
}

export interface RunToDraft extends Run {
  /** An action waits for the one before it to take effect, even if it came sooner in the run. */
  readonly letsStepsFinish?: boolean;
  /** Only what was done in a detour is drafted. Its stops follow those of a lesson that ends where it began. */
  readonly detour?: { readonly start: DetourStart; readonly leadIn: Lesson };
}

/** They leave the engine's own cluster alone. */
export interface TeachingCalls {
  actions(run: Run): ActionsOfRun;
  /** A run begins a draft. Each call with null then tries one of its actions, until the draft is whole. */
  draft(run: RunToDraft | null): Draft | DraftProgress;
  /** What the cluster has of each thing that one of its tasks asks for. */
  checks(question: TaskQuestion & { readonly index: number }): Check[];
  grade(question: GradeQuestion): Grade;
  /** In homework, a student can leave a stop without doing its tasks. */
  review(what: { readonly lesson: Lesson; readonly isHomework?: boolean }): Review;
}

export interface LessonCalls {
  /** Downloads the shell and kubectl before a stop needs them. */
  loadTerminal(nothing: null): null;
  /** Prepares a stop. */
  enter(stopData: StopData): Entry;
  /** Prepares it in a copy, to learn whether that works. */
  tryEnter(stopData: StopData): Entry;
  /** Looks ahead now, so that `begin` answers at once if nothing happens in between. */
  rehearse(stopData: StopData): null;
  /** Does its acts, and looks ahead for the moment at which it is reached. */
  begin(stopData: StopData): StopRun;
  /** Only does its acts. */
  act(what: { readonly stopData: StopData; readonly isStill: boolean }): null;
  /** Says where the cluster has left the lesson's script. */
  compare(question: ComparisonQuestion): Comparison;
  /** Marks its tasks, and reads the files that it edits. */
  mark(question: TaskQuestion): TaskReport;
  /** Plays the solutions of its open tasks. */
  solve(question: TaskQuestion): null;
  /** How near its goal is; the stop was entered at `since`. */
  streak(what: { readonly stopData: StopData; readonly since: number }): GoalReport;
  /** What each of its tasks asks the reader to add. */
  targets(question: TaskQuestion): Target[];
  /** What the command of its goal's symptom prints now. */
  symptom(stopData: StopData): string;
  /** What the commands of its goal's cause printed at `since`. */
  cause(what: { readonly stopData: StopData; readonly since: number }): string[];
  /** Tries a value of its control: in a copy, or with `isKept` in the run itself. */
  attempt(what: { readonly stopData: StopData; readonly value: number; readonly isKept?: boolean }): Trial;
  /** Applies one of its outage's fixes, and lets the cluster calm down. */
  fix(what: { readonly stopData: StopData; readonly index: number }): null;
  /** Pulls the trigger of its outage, or with a `run` says how that has gone on. */
  outage(what: { readonly stopData: StopData; readonly run?: OutageRun }): OutageRun;
  /** Which of these conditions hold now. What they count, they count from `since` on. */
  holding(what: { readonly conditions: readonly Conditions[]; readonly since: number }): boolean[];
  /** Marks its exam. */
  markExam(what: { readonly stopData: StopData; readonly since: number }): ExamResult;
}

declare module '../../model/channel/calls.ts' {
  interface Services {
    lessons: LessonCalls;
    teaching: TeachingCalls;
  }
}

/** How near a goal is. */
export interface Streak {
  readonly seconds: number;
  /** All but the goal's `also` holds. */
  readonly lacksRest: boolean;
  /** The text of the goal's `unmetIf` that fits. */
  readonly reason?: string;
  readonly shortfall?: Shortfall;
  /** The goal's own sentences are not about the `shortfall`. */
  readonly isAside?: true;
  readonly failure?: FailedAttempt;
  readonly isMet: boolean;
}

export interface GoalReport extends Streak {
  readonly moves: number;
  /** The moves that earn a star. */
  readonly par: number;
}
