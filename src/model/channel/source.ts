import type { Fact } from '../../words/facts.ts';
import type { Act, Outcome } from '../protocol/act.ts';
import type { StandingAnswer } from '../protocol/answer.ts';
import type { ForecastOrder, ForecastReport } from '../protocol/blame.ts';
import type { BridgeRequest, BridgeResponse } from '../protocol/bridge.ts';
import type { CompareWith, Difference } from '../protocol/comparison.ts';
import type { DetourOrder, DetourStart } from '../protocol/detour.ts';
import type { Forward } from '../protocol/forward.ts';
import type { LeaderPosition } from '../protocol/lead.ts';
import type { FramePosition, HistoryView, Playback, Progress, Speed, Start } from '../protocol/playback.ts';
import type { Beat, BeatWanted, Kept, Telling } from '../protocol/story.ts';
import type { LedRun, LoadReport, Run, RunRecord } from '../runs/run.ts';
import type { Frame } from '../state/frame.ts';
import type { ClusterOptions } from '../state/options.ts';
import type { Query, QueryAnswers } from './query.ts';

/**
 * Where a page gets its cluster from. The worker's client implements it with a running engine. A read-only source
 * only delivers frames, as for the second cluster of a comparison.
 */
export interface ClusterSource {
  /** Calls the listener with everything that the source reports, until the returned function is called. */
  subscribe(listener: (event: SourceEvent) => void): () => void;
  /** Whether there is an engine that takes acts and answers queries. */
  isConnected(): boolean;
  /** Replaces the cluster with a new one. */
  create(options: ClusterOptions, start: Start): void;
  /** Gives up the cluster that is being made, or the run that is being loaded. */
  cancel?(): void;
  /** Acts wait until then, because another run is about to take the place of this one. */
  holdInputs?(until: Promise<unknown>): void;
  /** Names the nodes of a large cluster whose agents are reported in frames. */
  inspect?(nodes: readonly string[]): void;
  /** Replaces the cluster with the replay of a run. A resume point spares the replay up to there. */
  load(run: Run, resumePoint?: string): void;
  /**
   * Resolves when the act has an outcome; never rejects for what Kubernetes or the user got wrong. The acts of a click say
   * whether each `joins` the one before it. They are undone together, and do not wait for the steps of a story.
   */
  input(act: Act, joins?: boolean): Promise<Outcome>;
  /** Goes back to just before the user's last change. What followed is kept in the former branch. */
  undo?(): void;
  /**
   * In free play, results never wait for a story, a new action finishes the story, and `undo` is a command. With `isBrisk`,
   * a story stops to be read only where the cluster itself waits.
   */
  freePlay?(isOn: boolean, isBrisk?: boolean): void;
  /** Whether the reader's actions get answers, which come as `answered` events. */
  answers?(isOn: boolean): void;
  /** Has the blame and the prognoses of the present findings worked out, which come as `forecast` events. */
  forecast?(order: ForecastOrder): void;
  /** Moves the clock on as fast as it goes. A paused cluster stays paused. */
  forward?(by: Forward): void;
  query<Q extends Query>(query: Q): Promise<QueryAnswers[Q['ask']]>;
  play(): void;
  pause(): void;
  /** Lets a paused cluster run until what was just typed has been answered, for a few seconds at most. */
  answerCommand?(terminal: string): void;
  speed(speed: Speed): void;
  /** Delivers the next message, or the next one of that component. */
  step(component?: string): void;
  runUntilIdle(): void;
  /** Sets how much of a story is told. */
  tell(telling: Telling): void;
  /** Whether a step shows only its main messages, one at a time. */
  oneByOne?(isOn: boolean): void;
  /** Tells the next beat, the previous one, or the one with that index; `still` leaves out its motion. */
  beat(to: BeatWanted, still?: boolean): void;
  /** Time stands still while nobody can see the cluster. */
  visible(visible: boolean): void;
  /** Shows another time of a branch, by default of the current one. */
  seek(at: number, branch?: number): void;
  /** Leaves a stop for a branch of its own, or returns to it. */
  detour?(order: DetourOrder): void;
  renameBranch(branch: number, name: string): void;
  deleteBranch(branch: number): void;
  /** Runs a second cluster on the same clock; null stops it. */
  compare(what: CompareWith | null): void;
  /** Keeps in step with another page, until anything else is asked for. */
  follow(lead: LeaderPosition, run?: LedRun): void;
  /** Passes on a request of a real program, whose answers come as `visited` events; null ends all of them. */
  visit(visit: BridgeRequest | null): void;
  /** Asks again for the script that was reported as missing. */
  retryScript?(): void;
  /** Stops the engine. The source reports nothing after this. */
  close(): void;
}

/** What an engine reports without being asked. */
export type EngineEvent =
  | {
      readonly type: 'frame';
      /** Another one after a seek, in another branch, and for another cluster. */
      readonly epoch: number;
      readonly frame: Frame;
      readonly playback: Playback;
      readonly place: FramePosition;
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
      readonly keeps?: Kept | undefined;
      readonly first: number;
      readonly beats: readonly Beat[];
      /** There are no more. */
      readonly isWhole: boolean;
    }
  /** It stands until the next such event, which comes before the frame that ends it. */
  | ({ readonly type: 'answered' } & StandingAnswer)
  | ({ readonly type: 'forecast' } & ForecastReport)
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
  /** A script of the engine has not arrived; whatever needs it waits for `retryScript`. */
  | { readonly type: 'scriptMissing' }
  | ({ readonly type: 'visited' } & BridgeResponse)
  /** What the reader has asked for cannot be done. */
  | { readonly type: 'declined'; readonly why: 'nothingToUndo' | 'nothingAhead' }
  /** The lines that a typed `undo` adds to its terminal. They are no part of the run. */
  | { readonly type: 'undoTyped'; readonly terminal: string; readonly text: string }
  /** An act on a guarded stop waits for a detour. */
  | { readonly type: 'unscripted' }
  | { readonly type: 'detourBegun'; readonly start: DetourStart }
  | { readonly type: 'history'; readonly history: HistoryView }
  /** Without `progress`, the work has ended or was cancelled. */
  | { readonly type: 'making'; readonly progress?: Progress }
  /** How far a run is loaded (0 to 1), or what came of it. */
  | { readonly type: 'loading'; readonly done: number }
  | ({ readonly type: 'loaded'; readonly name: string; readonly error?: string } & LoadReport)
  /** A component has failed, which was the model's fault, and is started again; `error` is for whoever fixes it. */
  | { readonly type: 'crashed'; readonly fact: Fact; readonly error: string }
  /** The engine failed an assertion and stopped; `run` reproduces it. */
  | { readonly type: 'stopped'; readonly message: string; readonly run: Run };

type Reported<Type> = Extract<EngineEvent, { type: Type }>;

/** A frame of a read-only source belongs to no run, so it has no place. */
export type FrameEvent = Omit<Reported<'frame'>, 'place'> & Partial<Pick<Reported<'frame'>, 'place'>>;
export type StoryEvent = Reported<'story'>;
export type LoadedEvent = Reported<'loaded'>;

export type SourceEvent =
  | FrameEvent
  | Exclude<EngineEvent, { type: 'frame' }>
  /** No worker could start, so the engine runs in the page's own thread. */
  | { readonly type: 'fallback'; readonly reason: string }
  /** The engine's worker has ended, or no longer answers. */
  | { readonly type: 'died' }
  /** The page has just sent something that changes the run, or is about to ask for another run. Queries are answered in order. */
  | { readonly type: 'changed' | 'replacing' }
  /** The engine could not start at all. */
  | { readonly type: 'missing'; readonly reason: string };
