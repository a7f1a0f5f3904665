import type { Cycle, Feasible, Plugin } from './framework.ts';

interface Column {
  readonly scores: Float64Array;
  /** The `usageGeneration` of each slot when it was scored. */
  readonly generations: Int32Array;
}

const COLUMNS_MAX = 64;

/**
 * The scores of a plugin with `readsOnlyUsage`, for the requests that were seen lately. From one replica to the next only
 * one node has changed, so only that one is scored again. A cache, never part of the state.
 */
export class UsageScores {
  private readonly columns = new Map<string, Column>();
  private readonly plugin: Plugin;
  private stale = new Int32Array(0);

  constructor(plugin: Plugin) {
    this.plugin = plugin;
  }

  /** The scores by slot, current for the feasible nodes. `room` is overwritten. */
  of(cycle: Cycle, { slots, count }: Feasible, room: Float64Array): Float64Array {
    const { capacity, usageGeneration } = cycle.cache;
    const { requestsKey } = cycle.shape;
    if (this.stale.length !== capacity) {
      this.stale = new Int32Array(capacity);
      this.columns.clear();
    }
    let column = this.columns.get(requestsKey);
    if (column === undefined) {
      if (this.columns.size >= COLUMNS_MAX) this.columns.clear();
      column = { scores: new Float64Array(capacity), generations: new Int32Array(capacity) };
      this.columns.set(requestsKey, column);
    }
    const { stale } = this;
    const { scores, generations } = column;
    let changed = 0;
    for (let i = 0; i < count; i++) {
      const slot = slots[i]!;
      if (generations[slot] !== usageGeneration[slot]) stale[changed++] = slot;
    }
    if (changed > 0) this.plugin.score!(cycle, { slots: stale, count: changed }, room);
    for (let i = 0; i < changed; i++) {
      const slot = stale[i]!;
      scores[slot] = room[i]!;
      generations[slot] = usageGeneration[slot]!;
    }
    return scores;
  }
}
