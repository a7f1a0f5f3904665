/**
 * What the page and the worker say to each other: one union per direction, switched exhaustively on both sides.
 */

import type { Act, Outcome } from '../protocol/act.ts';
import type { ForecastOrder } from '../protocol/blame.ts';
import type { BridgeRequest } from '../protocol/bridge.ts';
import type { CompareWith } from '../protocol/comparison.ts';
import type { DetourOrder } from '../protocol/detour.ts';
import type { Forward } from '../protocol/forward.ts';
import type { LeaderPosition } from '../protocol/lead.ts';
import type { Expected, Speed, Start } from '../protocol/playback.ts';
import type { BeatWanted, Telling } from '../protocol/story.ts';
import type { LedRun, Run } from '../runs/run.ts';
import type { ClusterOptions } from '../state/options.ts';
import type { Query, QueryAnswers } from './query.ts';
import type { EngineEvent } from './source.ts';

export type ToWorker =
  | ({ readonly type: 'create'; readonly options: ClusterOptions } & Start)
  /** It has no answer, and changes nothing but how soon the first cluster is there. */
  | ({ readonly type: 'expect' } & Expected)
  /** Give up the cluster that is being made, or the run that is being loaded. */
  | { readonly type: 'cancel' }
  /** The nodes of a large cluster whose agents are reported in frames. */
  | { readonly type: 'inspect'; readonly nodes: readonly string[] }
  /** With `still` the first beat of what follows is told at once: without its motion, or with it. */
  | {
      readonly type: 'input';
      readonly id: number;
      readonly input: Act;
      readonly still?: boolean;
      readonly joins?: boolean;
      /** The page has sent it in one go with the input before it, so it belongs to the same moment. */
      readonly isAlongside?: boolean;
    }
  /** Goes back to just before the user's last change, in a new branch. */
  | { readonly type: 'undo' }
  /** Whether the reader directs the cluster, and no lesson or script does. Results then never wait for a story. */
  | { readonly type: 'freePlay'; readonly isOn: boolean; readonly isBrisk?: boolean }
  /** Whether the reader's actions get answers. */
  | { readonly type: 'answers'; readonly isOn: boolean }
  | ({ readonly type: 'forecast' } & ForecastOrder)
  | { readonly type: 'forward'; readonly by: Forward }
  | { readonly type: 'play' }
  | { readonly type: 'pause' }
  | { readonly type: 'answerCommand'; readonly terminal: string }
  | { readonly type: 'speed'; readonly speed: Speed }
  /** Deliver up to the next visible message, or up to the next one from or to that component. */
  | { readonly type: 'step'; readonly component?: string }
  /** Pause, and let so much virtual time pass as fast as it goes. Browser tests move time with it. */
  | { readonly type: 'advance'; readonly ms: number }
  /** Run, as fast as it goes, until only periodic traffic is left. */
  | { readonly type: 'runUntilIdle' }
  /** How much of a story is told, from now on. */
  | { readonly type: 'tell'; readonly telling: Telling }
  /** Whether the main messages of a step travel slowly, one at a time, and the others take no time. */
  | { readonly type: 'oneByOne'; readonly isOn: boolean }
  /**
   * Tell the next beat, the one before, or that one of the story. What is still moving is done at once; so is the beat
   * itself when it is `still`.
   */
  | { readonly type: 'beat'; readonly to: BeatWanted; readonly still?: boolean }
  /** Ask again for the script that was missing. */
  | { readonly type: 'retryScript' }
  /** The page was hidden or shown: hidden stops the clock. */
  | { readonly type: 'visible'; readonly visible: boolean }
  /** Show another time of a branch (the shown one, when none is named); it goes on from there when it plays. */
  | { readonly type: 'seek'; readonly at: number; readonly branch?: number }
  | { readonly type: 'detour'; readonly order: DetourOrder }
  | { readonly type: 'renameBranch'; readonly branch: number; readonly name: string }
  /** The branch that is shown cannot be deleted. */
  | { readonly type: 'deleteBranch'; readonly branch: number }
  /** Replays a run from its beginning and shows its end; what runs now goes on until that has succeeded. */
  | { readonly type: 'load'; readonly run: Run; readonly resumePoint?: string }
  /** Put another cluster beside the shown one, on the same clock; null ends it. */
  | { readonly type: 'compare'; readonly what: CompareWith | null }
  /** Keep in step with another page, until the user does something; `run` comes first and when it has changed. */
  | { readonly type: 'follow'; readonly lead: LeaderPosition; readonly run?: LedRun }
  /** From a real program, through the bridge; null: none may visit any more. */
  | { readonly type: 'visit'; readonly visit: BridgeRequest | null }
  | { readonly type: 'query'; readonly id: number; readonly query: Query };

export type FromWorker =
  /** Said first, and in answer to a `ping`: it has started, and hears. It holds the Web Lock `lock` until it ends. */
  | { readonly type: 'alive'; readonly lock?: string }
  | EngineEvent
  | ({ readonly type: 'inputDone'; readonly id: number } & Outcome)
  | { readonly type: 'answer'; readonly id: number; readonly answer: QueryAnswers[keyof QueryAnswers] };

export type FrameMessage = Extract<FromWorker, { type: 'frame' }>;
