import type { ClusterOptions } from '../state/options.ts';
import type { Beat, Told } from './story.ts';
import type { WaitReason } from './wait.ts';

/** Virtual milliseconds per real one, or `story`: beat by beat, each when it is asked for. */
export type Speed = number | 'story';

/** How a new cluster begins. */
export interface Start {
  readonly playing: boolean;
  readonly speed: Speed;
  /** It is shown once so many pods of some example apps are ready. */
  readonly pods?: number | undefined;
  /** It is shown once the shop serves its customers. */
  readonly hasShop?: boolean | undefined;
}

/** What a page is about to ask of the engine, which can be working on it while the page still loads. */
export interface Expected {
  readonly options?: ClusterOptions;
  readonly hasShop?: boolean;
  /** The parts of the engine that it will need. */
  readonly parts: readonly ('lessons' | 'terminal' | 'diagnosis' | 'pictures')[];
}

/** How far a large cluster has come, from 0 to 1: in starting its nodes, in starting its pods, or in going to another time. */
export interface Progress {
  /** The cluster that is being made will be drawn as a fleet. */
  readonly isLarge?: boolean;
  readonly of: 'nodes' | 'pods' | 'time';
  readonly all: number;
  readonly done: number;
}

/** A long wait before a step of the story, which the cluster goes through in real time. */
export interface Countdown {
  /** The place of that step. */
  readonly beat: number;
  /** Virtual time at which the wait is over. */
  readonly until: number;
  /** The kind of that step. */
  readonly say: Beat['fact']['say'];
  readonly reason?: WaitReason | undefined;
  /** Only failed tries are left to tell. The reader has the action's result already, and is shown no countdown. */
  readonly followsResult: boolean;
  /** The reader wants results first, so the page may skip it for them. */
  readonly isUnwanted?: boolean;
  /** The story has gone on, and is passing over the rest of it. */
  readonly isEnding?: true;
}

export interface Playback {
  /** The cluster has as many objects as the page can hold. */
  readonly isFull?: boolean;
  readonly playing: boolean;
  readonly speed: Speed;
  /** Virtual per real time just now; 0 while time stands still. */
  readonly rate: number;
  /** Virtual time that was skipped just now, by a story or a step; for "42 s skipped". */
  readonly skipped?: { readonly from: number; readonly to: number };
  /** The current step of the latest story; absent when no story covers this time. */
  readonly told?: Told;
  readonly countdown?: Countdown;
  /** It follows another page; `roughly` when that runs another version of the engine. */
  readonly led?: 'exactly' | 'roughly';
}

/** Where in which run a frame is. */
export interface FramePosition {
  /** Grows with every new or loaded cluster. */
  readonly run: number;
  readonly branch: number;
  /** The newest moment of the branch; later than the frame's time when that is in the past. */
  readonly newest: number;
  /** True when the frame's events happen for the first time, not in a replay. */
  readonly fresh: boolean;
}

/** A branch of a run, made by acting in its past. */
export interface BranchView {
  readonly id: number;
  readonly name: string;
  /** The branch that it left, and when. */
  readonly parent?: number;
  readonly forkedAt: number;
  readonly end: number;
  /** How many acts were done on this branch since it forked. */
  readonly acts: number;
}

export interface HistoryView {
  readonly branches: readonly BranchView[];
  readonly current: number;
  /** The branch that the last act began, when it was done in the past. */
  readonly begun?: number;
  /** The action whose Undo began it. */
  readonly undone?: string;
  /** Moments since then are quick to reach; earlier ones take longer. */
  readonly keptFrom: number;
  /** Memory that the kept moments take, about, and at most. */
  readonly bytes: number;
  readonly limit: number;
}
