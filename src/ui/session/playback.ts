import type { Playback, Progress } from '../../model/protocol/playback.ts';
import type { Run } from '../../model/runs/run.ts';
import type { Fact } from '../../words/facts.ts';

export interface PlaybackState extends Playback {
  /** Wall time at which the newest frame arrived, and its virtual time: what `virtualNow` extrapolates from. */
  readonly frameWallMs: number;
  readonly frameNow: number;
  /** The newest moment of the branch that is shown. */
  readonly newest: number;
  /** What Story pace has skipped, oldest first. */
  readonly skips: readonly { readonly from: number; readonly to: number }[];
  /** Why the engine runs in the page's own thread; undefined when it has a worker. */
  readonly fallback: string | undefined;
  /** Why there is no engine at all. */
  readonly missing: string | undefined;
  /** Another cluster was asked for, and is not there yet. */
  readonly making: boolean;
  /** How far it has come, if it is a large one. */
  readonly progress?: Progress;
  /** A component has failed, which was the model's fault. */
  readonly crashed: Fact | undefined;
  /** The engine failed an assertion and stopped. */
  readonly stopped: string | undefined;
  /** The run up to that failure, to copy. */
  readonly stoppedRun?: Run;
}

export const INITIAL_PLAYBACK: PlaybackState = {
  playing: false,
  speed: 'story',
  rate: 0,
  frameWallMs: 0,
  frameNow: 0,
  newest: 0,
  skips: [],
  fallback: undefined,
  missing: undefined,
  making: false,
  crashed: undefined,
  stopped: undefined,
};

/** More are not kept. */
export const KEPT_SKIPS = 300;

/** Between frames the page guesses on; never further than this, lest dots run ahead of a busy engine. */
export const MAX_EXTRAPOLATION_WALL_MS = 90;

/** Whether what is shown is not the newest moment. */
export const isPast = ({ frameNow, newest }: PlaybackState): boolean => frameNow < newest;

/** Virtual time at a moment between two frames. A beat moves also when the story does not go on by itself. */
export function virtualNow(state: PlaybackState, wallMs: number): number {
  const elapsed = Math.min(Math.max(wallMs - state.frameWallMs, 0), MAX_EXTRAPOLATION_WALL_MS);
  return state.frameNow + elapsed * state.rate;
}
