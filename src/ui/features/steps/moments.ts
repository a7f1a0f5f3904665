/** The steps of a story, divided wherever the cluster has waited. */
import { AFTERWORDS, type Beat } from '../../../model/protocol/story.ts';
import type { Counted } from '../../../words/beat-facts.ts';

export interface Step {
  /** In its story, from 0. */
  readonly place: number;
  readonly beat: Beat;
}

export interface Wait {
  readonly ms: number;
  /** What became of the users' requests. */
  readonly requests: Counted | undefined;
}

export interface Moment {
  readonly at: number;
  /** What lies between it and the moment before. */
  readonly wait: Wait | undefined;
  readonly steps: readonly Step[];
}

export function momentsOf(beats: readonly Beat[]): Moment[] {
  const steps = beats.flatMap((beat, place) => (AFTERWORDS.has(beat.fact.say) ? [] : { place, beat }));
  const starts = steps.flatMap(({ beat }, index) => (index === 0 || beat.laterMs !== undefined ? { index, beat } : []));
  return starts.map(({ index, beat: { from, laterMs, meanwhile } }, i) => ({
    // A step begins with the wait before it.
    at: from + (laterMs ?? 0),
    wait: laterMs === undefined ? undefined : { ms: laterMs, requests: meanwhile },
    steps: steps.slice(index, starts[i + 1]?.index),
  }));
}
