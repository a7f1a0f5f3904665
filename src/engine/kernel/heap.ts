interface Due {
  readonly dueAt: number;
  readonly id: number;
}

const before = (a: Due, b: Due): boolean => a.dueAt < b.dueAt || (a.dueAt === b.dueAt && a.id < b.id);

/** The kernel's queue, by (due time, id). Heartbeats have a heap of their own, so that the next news is at hand. */
export class DueQueue<T extends Due & { readonly periodic: boolean }> {
  readonly news = new DueHeap<T>();
  readonly beats = new DueHeap<T>();

  get size(): number {
    return this.news.size + this.beats.size;
  }

  /** Everything in it, each heap in heap order, which a snapshot keeps. */
  all(): T[] {
    return [...this.news.items, ...this.beats.items];
  }

  push(item: T): void {
    (item.periodic ? this.beats : this.news).push(item);
  }

  peek(): T | undefined {
    return this.first().peek();
  }

  pop(): T | undefined {
    return this.first().pop();
  }

  /** Takes out what passes the test, in the order of the ids. */
  takeOut(test: (item: T) => boolean): T[] {
    return [...this.news.takeOut(test), ...this.beats.takeOut(test)].sort((a, b) => a.id - b.id);
  }

  private first(): DueHeap<T> {
    const news = this.news.items[0];
    const beat = this.beats.items[0];
    return news !== undefined && (beat === undefined || before(news, beat)) ? this.news : this.beats;
  }
}

/** Binary heap by (due time, id). */
export class DueHeap<T extends Due> {
  readonly items: T[];
  /** Each item's due time. These lie side by side in memory, and the items do not. */
  private readonly times: number[];

  /** The items must be in heap order. */
  constructor(items: readonly T[] = []) {
    this.items = [...items];
    this.times = items.map(({ dueAt }) => dueAt);
  }

  get size(): number {
    return this.items.length;
  }

  peek(): T | undefined {
    return this.items[0];
  }

  push(item: T): void {
    const { items, times } = this;
    const { dueAt } = item;
    let i = items.length;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      if (!this.isBefore(dueAt, item, parent)) break;
      items[i] = items[parent] as T;
      times[i] = times[parent] as number;
      i = parent;
    }
    items[i] = item;
    times[i] = dueAt;
  }

  pop(): T | undefined {
    const { items, times } = this;
    const first = items[0];
    const last = items.pop();
    const dueAt = times.pop() as number;
    if (last !== undefined && items.length > 0) this.sink(0, dueAt, last);
    return first;
  }

  /** Takes out what passes the test, in no order; what stays is made a heap again from the leaves up. */
  takeOut(test: (item: T) => boolean): T[] {
    const { items, times } = this;
    const out: T[] = [];
    let kept = 0;
    for (const item of items) {
      if (test(item)) out.push(item);
      else {
        times[kept] = item.dueAt;
        items[kept++] = item;
      }
    }
    if (out.length === 0) return out;
    items.length = kept;
    times.length = kept;
    for (let i = (kept >> 1) - 1; i >= 0; i--) this.sink(i, times[i] as number, items[i] as T);
    return out;
  }

  /** Puts an item where both heaps below `i` stay heaps. */
  private sink(i: number, dueAt: number, item: T): void {
    const { items, times } = this;
    const { length } = items;
    for (let child = 2 * i + 1; child < length; child = 2 * i + 1) {
      if (child + 1 < length && this.isBefore(times[child + 1] as number, items[child + 1] as T, child)) child++;
      if (this.isBefore(dueAt, item, child)) break;
      items[i] = items[child] as T;
      times[i] = times[child] as number;
      i = child;
    }
    items[i] = item;
    times[i] = dueAt;
  }

  /** Whether an item comes before the one at this place. */
  private isBefore(dueAt: number, item: T, place: number): boolean {
    const other = this.times[place] as number;
    return dueAt < other || (dueAt === other && item.id < (this.items[place] as T).id);
  }
}
