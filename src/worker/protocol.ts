/**
 * What the page and the worker say to each other: one union per direction, switched exhaustively on both sides.
 */

import type { LessonCall, LessonReply } from '../lessons/results.ts';
import type { Act as Input, Outcome } from '../model/act.ts';
import type { KubernetesObject } from '../model/api/object.ts';
import type {
  Caption,
  Cause,
  ClusterOptions,
  Consequences,
  FaultKind,
  FollowedRequest,
  Frame,
  Mark,
  MessageView,
  NodeRules,
  ObjectRef,
  RequestLike,
  RuleCounts,
  SecondTally,
  TerminalView,
  Trace,
} from '../model/cluster.ts';
import type { Beat, Telling, Told } from '../model/story.ts';
import type { Fact } from '../words/facts.ts';
import type { Acts, Lead } from './lead.ts';
import type { Visit, VisitPiece } from './visit.ts';

/** Virtual milliseconds per real one, or `story`: beat by beat, each when it is asked for. */
export type Speed = number | 'story';

export interface Playback {
  readonly playing: boolean;
  readonly speed: Speed;
  /** Virtual per real time just now; 0 while time stands still. */
  readonly rate: number;
  /** Virtual time that was skipped just now, by a story or a step; for "42 s skipped". */
  readonly skipped?: { readonly from: number; readonly to: number };
  /** Where in the newest story that was sent the cluster is; absent when this time is told by none. */
  readonly told?: Told;
  /** It follows another page; `roughly` when that runs another version of the engine. */
  readonly led?: 'exactly' | 'roughly';
}

export type { ToPage, Visit, VisitPiece } from './visit.ts';
/** The user's acts: they replay, so each is plain data. */
export type { Input };

/** A question to the engine; it costs no virtual time. */
export type Query =
  | { readonly ask: 'why'; readonly target: ObjectRef | number }
  | { readonly ask: 'effects'; readonly target: ObjectRef | number }
  | { readonly ask: 'trace'; readonly target: ObjectRef | number }
  | { readonly ask: 'message'; readonly id: number }
  | { readonly ask: 'schedulingDecision'; readonly namespace: string; readonly pod: string }
  | { readonly ask: 'rules'; readonly node: string }
  | { readonly ask: 'ruleCounts'; readonly node: string }
  | { readonly ask: 'events'; readonly ref: ObjectRef }
  | { readonly ask: 'logs'; readonly namespace: string; readonly pod: string; readonly container?: string }
  /** A request of users with its whole way; without an id the newest that is over. */
  | { readonly ask: 'follow'; readonly id?: number; readonly like?: RequestLike }
  /** What a terminal has shown since so many characters. */
  | { readonly ask: 'terminal'; readonly id: string; readonly since: number }
  /** For the runner of lessons; only these may act, and move time. */
  | ({ readonly ask: 'lesson' } & LessonCall)
  /** What the last word of a line may become there. */
  | { readonly ask: 'completions'; readonly id: string; readonly line: string }
  | { readonly ask: 'faultKinds' }
  /** Inputs from that place on, if that is still the branch; otherwise all. */
  | { readonly ask: 'acts'; readonly branch: string; readonly from: number }
  /** `isQuick`: without the digest of its end. */
  | { readonly ask: 'run'; readonly isQuick?: boolean }
  | { readonly ask: 'digest' };

export interface MessageDetail {
  readonly message: MessageView;
  readonly body: unknown;
  readonly fact: Fact;
}

/** Answers by question; `null` when what was asked for does not exist (any more). */
export interface QueryAnswers {
  readonly why: readonly Cause[];
  readonly effects: Consequences;
  readonly trace: Trace | null;
  readonly message: MessageDetail | null;
  readonly schedulingDecision: object | null;
  readonly rules: NodeRules | null;
  readonly ruleCounts: RuleCounts;
  readonly events: readonly KubernetesObject[];
  readonly logs: string;
  readonly lesson: LessonReply | null;
  readonly follow: FollowedRequest | null;
  readonly terminal: TerminalView;
  readonly completions: readonly string[];
  /** What can be broken, and how, by name. */
  readonly faultKinds: Readonly<Record<string, FaultKind>>;
  /** Options, seed and inputs with their times: enough to replay the run. */
  readonly run: Run;
  readonly acts: RunActs;
  readonly digest: string;
}

/** An input and its place in the run: after so many messages, at that time. */
export interface RunInput {
  readonly at: number;
  readonly after: number;
  readonly input: Input;
  /** The cluster did not do it, or not all of it. */
  readonly refused?: boolean;
}

export interface Run {
  readonly format: 'orrery-run';
  readonly version: 2;
  readonly name: string;
  readonly options: ClusterOptions;
  readonly inputs: readonly RunInput[];
  readonly until: { readonly at: number; readonly after: number };
  /** Virtual time that was shown when it was saved, where that was not the end. */
  readonly shown?: number;
  /** Of the cluster at `until`; absent when the engine could not go there any more. */
  readonly digest?: string;
}

export type RunActs = Acts<RunInput>;

/** What a follower needs of a run. */
export type LedRun = Pick<Run, 'options' | 'inputs'>;

/** An act of a saved run that cannot be done any more. */
export interface Missed {
  readonly act: string;
  readonly why: string;
}

/** One of the futures of a run. */
export interface BranchView {
  readonly id: number;
  readonly name: string;
  /** The branch that it left, and when. */
  readonly parent?: number;
  readonly forkedAt: number;
  readonly end: number;
  /** Inputs of its own. */
  readonly acts: number;
}

export interface HistoryView {
  readonly branches: readonly BranchView[];
  readonly current: number;
  /** The branch that the last act began, when it was done in the past. */
  readonly begun?: number;
  /** Moments since then are quick to reach; earlier ones take longer. */
  readonly keptFrom: number;
  /** Memory that the kept moments take, about, and at most. */
  readonly bytes: number;
  readonly limit: number;
}

/** What has happened so far in a run that was loaded. */
export interface RunRecord {
  readonly messages: readonly MessageView[];
  readonly captions: readonly Caption[];
  readonly marks: readonly Mark[];
  /** Of all users. */
  readonly seconds?: readonly SecondTally[];
}

/** What the shown cluster is compared with: another future, or the same acts done to a cluster with one difference. */
export type CompareWith =
  | { readonly with: 'branch'; readonly branch: number }
  /** `readinessProbe` and `preStop` are in seconds; 0 takes them away. */
  | {
      readonly with: 'etcdMembers' | 'seed' | 'maxSurge' | 'replicas' | 'readinessProbe' | 'preStop';
      readonly value: number;
    };

/** Something that two clusters do not have in common. */
export interface Difference {
  readonly kind: 'object' | 'machine' | 'component' | 'fault';
  /** `Pod/default/web-1`, a machine's name, an address, a fault as JSON. */
  readonly key: string;
  /** Only in the shown cluster, only in the other one, or in both but not the same. */
  readonly what: 'here' | 'there' | 'differs';
  /** For `differs`: paths with both values as text, at most four. */
  readonly fields: readonly (readonly [path: string, here: string, there: string])[];
}

/** Where in which run a frame is. */
export interface Place {
  /** Grows with every new or loaded cluster. */
  readonly run: number;
  readonly branch: number;
  /** The newest moment of the branch; later than the frame's time when that is in the past. */
  readonly newest: number;
  /** What this frame tells of happened for the first time: it is no replay. */
  readonly fresh: boolean;
}

export type ToWorker =
  | { readonly type: 'create'; readonly options: ClusterOptions; readonly playing: boolean; readonly speed: Speed }
  /** With `still` the first beat of what follows is told at once: without its motion, or with it. */
  | { readonly type: 'input'; readonly id: number; readonly input: Input; readonly still?: boolean }
  | { readonly type: 'play' }
  | { readonly type: 'pause' }
  | { readonly type: 'speed'; readonly speed: Speed }
  /** Deliver up to the next visible message, or up to the next one from or to that component. */
  | { readonly type: 'step'; readonly component?: string }
  /** Run, as fast as it goes, until only periodic traffic is left. */
  | { readonly type: 'runUntilIdle' }
  /** How much of a story is told, from now on. */
  | { readonly type: 'tell'; readonly telling: Telling }
  /**
   * Tell the next beat, the one before, or that one of the story. What is still moving is done at once; so is the beat
   * itself when it is `still`.
   */
  | { readonly type: 'beat'; readonly to: 'next' | 'previous' | number; readonly still?: boolean }
  /** The page was hidden or shown: hidden stops the clock. */
  | { readonly type: 'visible'; readonly visible: boolean }
  /** Show another time of a branch (the shown one, when none is named); it goes on from there when it plays. */
  | { readonly type: 'seek'; readonly at: number; readonly branch?: number }
  | { readonly type: 'renameBranch'; readonly branch: number; readonly name: string }
  /** The branch that is shown cannot be deleted. */
  | { readonly type: 'deleteBranch'; readonly branch: number }
  /** Replays a run from its beginning and shows its end; what runs now goes on until that has succeeded. */
  | { readonly type: 'load'; readonly run: Run }
  /** Put another cluster beside the shown one, on the same clock; null ends it. */
  | { readonly type: 'compare'; readonly what: CompareWith | null }
  /** Keep in step with another page, until the user does something; `run` comes first and when it has changed. */
  | { readonly type: 'follow'; readonly lead: Lead; readonly run?: LedRun }
  /** From a real program, through the bridge; null: none may visit any more. */
  | { readonly type: 'visit'; readonly visit: Visit | null }
  | { readonly type: 'query'; readonly id: number; readonly query: Query };

export type FromWorker =
  /** Said first: it has started, and hears. */
  | { readonly type: 'alive' }
  | {
      readonly type: 'frame';
      /** Another one after a seek, in another branch, and for another cluster. */
      readonly epoch: number;
      readonly frame: Frame;
      readonly playback: Playback;
      readonly place: Place;
      /** With the first frame of a loaded run. */
      readonly record?: RunRecord;
    }
  /**
   * Beats of a story that is being looked at ahead, `first` is the place of the first of them; or, after `tell` and after
   * a seek, of one that is told anew.
   */
  | {
      readonly type: 'story';
      readonly run: number;
      readonly branch: number;
      readonly id: number;
      readonly telling: Telling;
      /** Virtual time at which it begins. */
      readonly since: number;
      readonly first: number;
      readonly beats: readonly Beat[];
      /** There are no more. */
      readonly isWhole: boolean;
    }
  /** Of the other cluster of a comparison. */
  | { readonly type: 'otherFrame'; readonly epoch: number; readonly frame: Frame }
  | {
      readonly type: 'compared';
      readonly at?: number;
      readonly list?: readonly Difference[];
      readonly more?: number;
      /** The other cluster is still on its way to this time; 0 to 1. */
      readonly catchingUp?: number;
      readonly error?: string;
    }
  | ({ readonly type: 'visited' } & VisitPiece)
  | { readonly type: 'history'; readonly history: HistoryView }
  /** How far a run is loaded (0 to 1), or what came of it. */
  | { readonly type: 'loading'; readonly done: number }
  | {
      readonly type: 'loaded';
      readonly name: string;
      /** From then on the run went another way than the one that was saved. */
      readonly differsAt?: number;
      readonly missed?: readonly Missed[];
      readonly error?: string;
    }
  | ({ readonly type: 'inputDone'; readonly id: number } & Outcome)
  | { readonly type: 'answer'; readonly id: number; readonly answer: QueryAnswers[keyof QueryAnswers] }
  /** A component has failed, which was the model's fault, and is started again; `error` is for whoever mends it. */
  | { readonly type: 'crashed'; readonly fact: Fact; readonly error: string }
  /** The engine failed an assertion and stopped; `run` reproduces it. */
  | { readonly type: 'stopped'; readonly message: string; readonly run: Run };
