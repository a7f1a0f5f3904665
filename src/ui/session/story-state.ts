import type { Beat, Told } from '../../model/protocol/story.ts';
import type { BeatFact } from '../../words/beat-facts.ts';
import type { KnownStory } from './told-stories.ts';

/** A line in the list of what was told; it leads back to its moment. */
export interface ToldBeat {
  readonly story: number;
  /** Its place in that story. */
  readonly beat: number;
  readonly fact: BeatFact;
  /** Virtual time at which all of it has happened. */
  readonly at: number;
  /** Virtual time at which its story begins: when something was done. */
  readonly since: number;
}

export interface StoryState {
  /** The beats for which the map opens layers. */
  readonly staged?: readonly Beat[];
  /** What is told just now; undefined as long as nothing has happened, and at fixed speeds. */
  readonly story: KnownStory | undefined;
  /** The stories that it goes on from, after a command that only read. */
  readonly kept?: readonly KnownStory[] | undefined;
  /** Their steps, whose places count back from -1. */
  readonly earlier?: readonly Beat[] | undefined;
  /** Where in it the cluster is; its `beat` is -1 before the first. */
  readonly told: Told | undefined;
  /** The beat that is told; undefined once it is outdated. */
  readonly beat: Beat | undefined;
  /** All that was told in this branch, several stories after each other, the newest last. */
  readonly list: readonly ToldBeat[];
  /** How long the present sentence stands, in real ms, before it goes by itself. */
  readonly standsMs: number;
}

export const NO_STORY: StoryState = { story: undefined, told: undefined, beat: undefined, list: [], standsMs: 0 };

const NOTHING: Beat['heldBack'] = [];

/** What the picture leaves out, also while a lesson's own words stand for the step. After the last step, that is nothing. */
export function heldBackIn({ story, told, beat }: StoryState): Beat['heldBack'] {
  const isOver = told?.isShown && story?.isWhole && beat === story.beats.at(-1);
  return (!isOver && beat?.heldBack) || NOTHING;
}
