// What immer's drafts cost each component: `npm run bench -- drafts`.
// The engine is deterministic, so the nth step does the same work in every run. Taking each step's fastest time over
// several runs removes what other programs add, and gives repeatable shares even on a busy machine. It also removes
// most garbage collection, of which drafts cause more, so the shares are lower bounds.

import { definitions } from '../../src/engine/components.ts';
import type { SimulatedCluster } from '../../src/engine/index.ts';
import { componentOf } from '../../src/model/machines/address.ts';

const RUNS = 7;

export interface Workload {
  create(): SimulatedCluster;
  run(cluster: SimulatedCluster): void;
}

/** For each component: the time that drafts add to its steps, in percent of the whole workload without any draft. */
export function draftCosts(workload: Workload): Record<string, number> {
  const inPlace = new Steps();
  const drafted = new Steps();
  for (let run = 0; run < RUNS; run++) {
    inPlace.measure(workload, true);
    drafted.measure(workload, false);
  }
  if (inPlace.components.join() !== drafted.components.join()) throw new Error('drafts have changed the run');
  const total = inPlace.ms();
  return Object.fromEntries(
    Object.keys(definitions).map((name) => [name, (100 * (drafted.ms(name) - inPlace.ms(name))) / total]),
  );
}

function setInPlace(inPlace: boolean): void {
  for (const definition of Object.values(definitions)) Object.assign(definition, { inPlace });
}

class Steps {
  readonly components: string[] = [];
  private readonly fastestMs: number[] = [];

  measure({ create, run }: Workload, inPlace: boolean): void {
    // Not every component could boot on a draft: the kubelet builds its static pods from parts of its state.
    setInPlace(true);
    const cluster = create();
    setInPlace(inPlace);
    const { kernel } = cluster;
    const { tap } = kernel;
    let step = 0;
    let begun = performance.now();
    // The kernel calls `tap` after each step.
    kernel.tap = (message) => {
      tap?.(message);
      this.fastestMs[step] = Math.min(this.fastestMs[step] ?? Number.POSITIVE_INFINITY, performance.now() - begun);
      this.components[step++] = componentOf(message.to);
      begun = performance.now();
    };
    run(cluster);
  }

  ms(component?: string): number {
    const counts = (step: number): boolean => component === undefined || this.components[step] === component;
    return this.fastestMs.reduce((sum, ms, step) => (counts(step) ? sum + ms : sum), 0);
  }
}
