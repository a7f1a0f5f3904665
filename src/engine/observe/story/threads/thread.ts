import type { BeatFact } from '../../../../words/beat-facts.ts';
import type { Happening } from '../../happenings/happening.ts';
import type { StoryContext } from '../scene.ts';

/** One sort of beat that a kind of object tells in its own words. */
export interface Thread {
  /** Whether this belongs to it; what it takes is told by nothing else. Threads are asked before the common topics. */
  takes(happening: Happening, scene: StoryContext): boolean;
  /** What is said of all that it took at about the same time; undefined for nothing. The main steps say no fact twice. */
  fact(list: readonly [Happening, ...Happening[]], scene: StoryContext): BeatFact | undefined;
  /** The write that reports what the sentence says, if it comes a moment after what the thread took. */
  reportOf?(first: Happening, scene: StoryContext): { readonly key: string; readonly at: number } | undefined;
  /** The longest gap between two happenings of the same beat; at most 1,100 ms. */
  readonly gapMs?: number;
  /** Told only when every part is. */
  readonly isDetail?: boolean;
}
