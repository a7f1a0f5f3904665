/** Decides which messages of a step have their word or two on them. */
import type { Beat, Hop } from '../../../model/protocol/story.ts';
import { overlaps } from '../../../scene/kit/geometry.ts';
import type { Label } from '../../../scene/kit/hops.ts';

/** Nobody can read a label that is there for less real time than this. */
export const UNREAD_MS = 350;
const LINGERS_MS = 900;

/** What a step's actor has sent. */
export const requestIn = ({ hops, actors }: Beat): Hop | undefined =>
  hops?.findLast(({ messages, isAnswer }) => !isAnswer && actors.includes(messages[0]?.from ?? ''));

/** In a burst, a message arrives before its label could be read. So the label stays on its wire for a moment. */
export class LingeringWords {
  #all: readonly { readonly hop: Hop; readonly story: number; readonly since: number }[] = [];
  #last: Hop | undefined;

  /** A hop that follows the one before too closely gets no label. */
  add(hop: Hop, story: number, wallMs: number): void {
    if (hop === this.#last || this.#all.some(({ since }) => wallMs - since < UNREAD_MS)) return;
    this.#last = hop;
    this.#all = [...this.#all, { hop, story, since: wallMs }];
  }

  /** They end with their story. */
  hopsAt(story: number | undefined, wallMs: number): Hop[] {
    this.#all = this.#all.filter((one) => one.story === story && wallMs - one.since < LINGERS_MS);
    return this.#all.map(({ hop }) => hop);
  }
}

/** A later label takes the place of those that it would cover. */
export const uncovered = (labels: readonly Label[]): Label[] =>
  labels.filter(({ area }, i) => !labels.slice(i + 1).some((later) => overlaps(area, later.area)));
