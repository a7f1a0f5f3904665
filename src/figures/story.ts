/** In a view of the components, a figure tells the story of what it runs: one message at a time, as the page does. */
import { Lookahead, type SimulatedCluster } from '../engine/cluster.ts';
import { isStepOfStop } from '../lessons/walk/visits.ts';
import { componentOf } from '../model/machines/address.ts';
import type { Beat } from '../model/protocol/story.ts';
import { PATIENCE_MS } from '../runs/steps/performer.ts';
import { linksOf } from '../scene/kit/chain.ts';
import type { Chain } from '../scene/kit/focus.ts';

export interface StoryMoment {
  readonly at: number;
  readonly step: Beat;
  /** A message sets out. Otherwise the step is over. */
  readonly isFlight: boolean;
}

/** A step that comes so long after the one before it is not waited for. */
const PAUSE_MS = 20_000;

export const isTold = (view = '', show: readonly string[]): boolean =>
  /^(idea\/cluster|machines$|architecture$)/.test(view) &&
  !(show.length > 0 && show.every((part) => /^(workers|users|pods|workloads)$/.test(part)));

export class Story {
  readonly #told: readonly string[] | undefined;
  readonly #hidden: readonly string[];
  #moments: StoryMoment[] = [];
  #steps: readonly Beat[] = [];
  #all: readonly Beat[] = [];

  /** With `told`, it has only the steps of these components. It has none in which a `hidden` one acts. */
  constructor(told?: readonly string[], hidden: readonly string[] = []) {
    this.#told = told;
    this.#hidden = hidden;
  }

  /** When the next moment is. */
  get nextAt(): number | undefined {
    return this.#moments[0]?.at;
  }

  /** Call it when something has been done to the cluster. */
  foresee(cluster: SimulatedCluster, withinMs = PATIENCE_MS): void {
    const look = new Lookahead(cluster.fork(), 'gist', cluster.now + withinMs);
    while (!look.goOn(() => false));
    this.#all = look.beats;
    this.#steps = look.beats
      .filter((step) => !step.isOfRequests && (!this.#told || isStepOfStop(step, Infinity, this.#told)))
      .filter(({ actors }) => !actors.some((actor) => this.#hidden.includes(componentOf(actor))));
    this.#moments = this.#steps.flatMap((step) => [
      // A film has a picture for each hop, so it leaves the answers out.
      ...(step.hops ?? []).flatMap(({ from, isAnswer }) => (isAnswer ? [] : { at: from, step, isFlight: true })),
      { at: step.to, step, isFlight: false },
    ]);
  }

  /** Steps that the figure passes over take their turns too. */
  heldBackAt(now: number): Beat['heldBack'] {
    return this.#all.find(({ to }) => to >= now)?.heldBack ?? [];
  }

  isUnderWay(now: number): boolean {
    return (this.nextAt ?? Number.POSITIVE_INFINITY) < now + PAUSE_MS;
  }

  /** The steps so far, unless another is about to follow. */
  chainAt(now: number): Chain | undefined {
    const isUnderWay = this.#steps.some(({ to }) => to > now && to < now + PAUSE_MS);
    const links = isUnderWay ? [] : linksOf(this.#steps, ({ to }) => to <= now);
    return links.length > 0 ? { links } : undefined;
  }

  /** Takes the moments that have come. */
  due(now: number): StoryMoment[] {
    const later = this.#moments.findIndex(({ at }) => at > now);
    return this.#moments.splice(0, later < 0 ? Number.POSITIVE_INFINITY : later);
  }
}
