import { type ClusterOptions, createCluster, type SimulatedCluster } from '../engine/cluster.ts';
import type { SavedChoices } from '../model/choices.ts';
import { isLarge } from '../model/sizes.ts';

/** A cluster that is made before it is asked for, so that a lesson opens at once. */
export class SpareCluster {
  private made: { readonly options: string; readonly cluster: SimulatedCluster } | undefined;

  make(options: ClusterOptions): void {
    try {
      if (!isLarge(options)) this.made = { options: JSON.stringify(options), cluster: createCluster(options) };
    } catch {
      // Whoever really asks for this cluster is told what is wrong with it.
    }
  }

  /** The spare cluster if it is the one that is wanted, and otherwise a new one. */
  take(options: ClusterOptions, choices?: SavedChoices): SimulatedCluster {
    const { made } = this;
    this.made = undefined;
    const fits = choices === undefined && made?.options === JSON.stringify(options);
    return fits ? made.cluster : createCluster(options, choices);
  }
}
