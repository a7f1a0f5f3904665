interface Group {
  readonly keys: Set<string>;
  /** As of the last `get`, and the keys that have come or gone since. */
  sorted: readonly string[];
  readonly changed: Set<string>;
}

/** Keys in groups (pods by node, objects by kind), each group as a sorted array that stays the same until it changes. */
export class KeyIndex {
  readonly #groups = new Map<string, Group>();

  add(group: string, key: string): void {
    let entry = this.#groups.get(group);
    if (entry === undefined) {
      entry = { keys: new Set(), sorted: NONE, changed: new Set() };
      this.#groups.set(group, entry);
    }
    if (entry.keys.has(key)) return;
    entry.keys.add(key);
    entry.changed.add(key);
  }

  delete(group: string, key: string): void {
    const entry = this.#groups.get(group);
    if (entry?.keys.delete(key) !== true) return;
    // A key that has come and gone unseen leaves no trace.
    if (entry.sorted === NONE) entry.changed.delete(key);
    else entry.changed.add(key);
    if (entry.changed.size > 2 * entry.keys.size + 64) this.get(group);
    if (entry.keys.size === 0) this.#groups.delete(group);
  }

  get(group: string): readonly string[] {
    const entry = this.#groups.get(group);
    if (entry === undefined) return NONE;
    const { keys, sorted, changed } = entry;
    if (changed.size === 0) return sorted;
    // Sorting a list that is nearly sorted takes only one pass.
    const added = [...changed].filter((key) => keys.has(key));
    entry.sorted = sorted
      .filter((key) => !changed.has(key))
      .concat(added)
      .sort();
    changed.clear();
    return entry.sorted;
  }

  size(group: string): number {
    return this.#groups.get(group)?.keys.size ?? 0;
  }

  groups(): readonly string[] {
    return [...this.#groups.keys()].sort();
  }

  clear(): void {
    this.#groups.clear();
  }
}

const NONE: readonly string[] = [];
