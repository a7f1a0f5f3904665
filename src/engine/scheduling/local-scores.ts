import type { Cycle, Feasible, Plugin } from './framework.ts';

export interface WeightedPlugin {
  readonly plugin: Plugin;
  readonly weight: number;
}

interface Column {
  readonly sums: Float64Array;
  /** The `usageGeneration` of each slot when it was scored. */
  readonly generations: Int32Array;
  imageVersion: number;
}

const COLUMNS_MAX = 64;

/**
 * The weighted sum of the local plugins' scores, for the requests and images that were seen lately. From one replica to
 * the next only one node has changed, so only that one is scored again. A cache, never part of the state.
 */
export class LocalScores {
  private readonly columns = new Map<string, Column>();
  private readonly scores: readonly WeightedPlugin[];
  private readonly preScores: ReadonlySet<string>;
  private stale = new Int32Array(0);

  constructor(scores: readonly WeightedPlugin[], preScores: ReadonlySet<string>) {
    this.scores = scores.filter(({ plugin }) => plugin.isLocal);
    this.preScores = preScores;
  }

  /** Writes the sums of the feasible nodes into `totals`. `room` is overwritten. */
  fill(cycle: Cycle, { slots, count }: Feasible, totals: Float64Array, room: Float64Array): void {
    const { sums, generations } = this.columnFor(cycle);
    const { usageGeneration } = cycle.cache;
    const { stale } = this;
    let changed = 0;
    for (let i = 0; i < count; i++) {
      const slot = slots[i]!;
      if (generations[slot] === usageGeneration[slot]) continue;
      generations[slot] = usageGeneration[slot]!;
      sums[slot] = 0;
      stale[changed++] = slot;
    }
    const nodes = { slots: stale, count: changed };
    for (const { plugin, weight } of changed > 0 ? this.scores : []) {
      if (plugin.preScore && this.preScores.has(plugin.name) && !plugin.preScore(cycle, nodes)) continue;
      plugin.score!(cycle, nodes, room);
      for (let i = 0; i < changed; i++) sums[stale[i]!]! += room[i]! * weight;
    }
    for (let i = 0; i < count; i++) totals[i] = sums[slots[i]!]!;
  }

  private columnFor({ cache: { capacity, imageVersion }, shape }: Cycle): Column {
    if (this.stale.length !== capacity) {
      this.stale = new Int32Array(capacity);
      this.columns.clear();
    }
    let column = this.columns.get(shape.localKey);
    if (column === undefined) {
      if (this.columns.size >= COLUMNS_MAX) this.columns.clear();
      column = { sums: new Float64Array(capacity), generations: new Int32Array(capacity), imageVersion };
      this.columns.set(shape.localKey, column);
    }
    if (column.imageVersion !== imageVersion) column.generations.fill(0);
    column.imageVersion = imageVersion;
    return column;
  }
}
