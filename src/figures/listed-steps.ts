import { Lookahead, type SimulatedCluster } from '../engine/cluster.ts';
import { type Beat, beatsUntil } from '../model/protocol/story.ts';
import { PATIENCE_MS } from '../runs/steps/performer.ts';

/** The main steps of all that is done in a figure, for its part `steps`. */
export class ListedSteps {
  #beats: readonly Beat[] = [];

  /** Call it when something has been done to the cluster. */
  foresee(cluster: SimulatedCluster): void {
    const look = new Lookahead(cluster.fork(), 'gist', cluster.now + PATIENCE_MS);
    while (!look.goOn(() => false));
    this.#beats = [...beatsUntil(this.#beats, cluster.now), ...look.beats];
  }

  /** The first `count` of them have happened. */
  at(now: number): { readonly beats: readonly Beat[]; readonly count: number } {
    return { beats: this.#beats, count: this.#beats.filter(({ to }) => to <= now).length };
  }
}
