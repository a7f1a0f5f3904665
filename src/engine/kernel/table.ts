import { withoutDrafts } from './draft.ts';
import { assert, EngineError } from './types.ts';

/** Values of an index for one row: none, one or several. */
export type IndexOf<V> = (value: V, key: string) => string | readonly string[] | undefined;

export interface TableKind<V> {
  readonly name: string;
  readonly indexNames: readonly string[];
  readonly indexOf: readonly IndexOf<V>[];
}

/** The keys by value. A set takes 200 bytes and most values have one key, so that key stands for its set until one is asked for. */
type Index = Map<string, string | Set<string>>;

const kinds = new Map<string, TableKind<never>>();

/**
 * Declares a kind of table, once per module. The name goes into snapshots, so that a restored table gets its indexes
 * back; it must be unique in the engine.
 */
export function defineTable<V>(name: string, indexes: Record<string, IndexOf<V>> = {}): () => Table<V> {
  assert(!kinds.has(name), `table kind ${name} is declared twice`);
  const kind: TableKind<V> = { name, indexNames: Object.keys(indexes), indexOf: Object.values(indexes) };
  kinds.set(name, kind as unknown as TableKind<never>);
  return () => new Table<V>(kind);
}

export function tableOfKind(name: string): Table<unknown> {
  const kind = kinds.get(name);
  assert(kind, `no table kind ${name}`);
  return new Table<unknown>(kind as unknown as TableKind<unknown>);
}

const NO_KEYS: ReadonlySet<string> = new Set();

/** A table's content at a moment. It is never changed: tables that continue from it copy it. */
export class TableImage<V = unknown> {
  readonly kind: TableKind<V>;
  readonly rows: ReadonlyMap<string, V>;
  readonly indexed: readonly Index[];

  constructor(kind: TableKind<V>, rows: ReadonlyMap<string, V>, indexed: readonly Index[]) {
    this.kind = kind;
    this.rows = rows.size === 0 ? NO_ROWS : new Map(rows);
    this.indexed = indexed.map(copyOfIndex);
  }

  /** A table that goes on from here. */
  table(): Table<V> {
    return new Table<V>(this.kind, this);
  }
}

const copyOfIndex = (index: Index): Index => {
  const copy: Index = new Map();
  for (const [value, keys] of index) copy.set(value, typeof keys === 'string' ? keys : new Set(keys));
  return copy;
};

/** A node has dozens of tables that stay empty. They share these, and get maps of their own with their first row. */
const NO_ROWS = new Map<string, never>();
const NO_INDEXES: readonly Index[] = [];

/**
 * A collection that may grow with the cluster: one change costs the same at 10 and at 100,000 rows. Rows are frozen or
 * treated as such: to change one, `set` a new value. A class, so that immer leaves it alone inside a draft.
 */
export class Table<V> {
  readonly kind: TableKind<V>;
  /** Counts up with each change, to tell whether some code has made any. Snapshots do not keep it. */
  changes = 0;
  private rows: Map<string, V> = NO_ROWS;
  private indexed = NO_INDEXES;
  /** The newest image, as long as nothing has changed since. */
  private kept: TableImage<V> | undefined;

  constructor(kind: TableKind<V>, from?: TableImage<V>) {
    this.kind = kind;
    this.kept = from;
    if (from === undefined || from.rows.size === 0) return;
    this.rows = new Map(from.rows);
    if (from.indexed.length > 0) this.indexed = Array.from(from.indexed, copyOfIndex);
  }

  /** What it holds now, for a moment that is kept; `made` is told when it had to be copied. */
  image(made?: (image: TableImage<V>) => void): TableImage<V> {
    if (this.kept === undefined) {
      this.kept = new TableImage(this.kind, this.rows, this.indexed);
      made?.(this.kept);
    }
    return this.kept;
  }

  /** A table with the same content, which changes by itself from now on. */
  copy(): Table<V> {
    const copy = this.image().table();
    // A moment takes tables with one image for one table.
    copy.kept = undefined;
    return copy;
  }

  get size(): number {
    return this.rows.size;
  }

  get(key: string): V | undefined {
    return this.rows.get(key);
  }

  has(key: string): boolean {
    return this.rows.has(key);
  }

  set(key: string, row: V): void {
    this.write(key, row);
  }

  delete(key: string): V | undefined {
    return this.write(key, undefined);
  }

  clear(): void {
    this.kept = undefined;
    if (this.rows === NO_ROWS) return;
    this.rows.clear();
    for (const index of this.indexed) index.clear();
  }

  keys(): IterableIterator<string> {
    return this.rows.keys();
  }

  values(): IterableIterator<V> {
    return this.rows.values();
  }

  entries(): IterableIterator<[string, V]> {
    return this.rows.entries();
  }

  /** First key in insertion order, or undefined when empty. */
  firstKey(): string | undefined {
    for (const key of this.rows.keys()) return key;
    return undefined;
  }

  /** Keys whose row has this value in the index; live: do not change the table while iterating. */
  keysBy(index: string, value: string): ReadonlySet<string> {
    const all = this.indexed[this.indexNumber(index)];
    const keys = all?.get(value) ?? NO_KEYS;
    if (typeof keys !== 'string') return keys;
    const set = new Set([keys]);
    all?.set(value, set);
    return set;
  }

  /** Whether a row has this value in the index. */
  hasAny(index: string, value: string): boolean {
    return this.indexed[this.indexNumber(index)]?.has(value) === true;
  }

  /** Rows whose value in the index is this one, as a fresh array. */
  by(index: string, value: string): V[] {
    const keys = this.indexed[this.indexNumber(index)]?.get(value);
    if (keys === undefined) return [];
    if (typeof keys === 'string') return [this.rows.get(keys) as V];
    const found: V[] = [];
    for (const key of keys) found.push(this.rows.get(key) as V);
    return found;
  }

  /** Values that occur in the index. */
  indexValues(index: string): IterableIterator<string> {
    return (this.indexed[this.indexNumber(index)] ?? NO_ROWS).keys();
  }

  /** Rows and index orders for a snapshot: a table filled with them iterates exactly as this one. */
  dump(): { rows: [string, V][]; orders: Record<string, [string, string[]][]> } {
    const orders: Record<string, [string, string[]][]> = {};
    this.kind.indexNames.forEach((name, i) => {
      orders[name] = [...(this.indexed[i] ?? [])].map(([value, keys]) => [
        value,
        typeof keys === 'string' ? [keys] : [...keys],
      ]);
    });
    return { rows: [...this.rows], orders };
  }

  load(dump: { rows: readonly [string, V][]; orders: Record<string, readonly [string, readonly string[]][]> }): void {
    this.clear();
    if (dump.rows.length === 0) return;
    this.allocate();
    for (const [key, value] of dump.rows) this.rows.set(key, value);
    this.kind.indexNames.forEach((name, i) => {
      const index = this.indexed[i] as Index;
      for (const [value, keys] of dump.orders[name] ?? [])
        index.set(value, keys.length === 1 ? (keys[0] as string) : new Set(keys));
    });
  }

  private allocate(): void {
    this.rows = new Map();
    if (this.kind.indexOf.length > 0) this.indexed = Array.from(this.kind.indexOf, () => new Map());
  }

  private indexNumber(name: string): number {
    const i = this.kind.indexNames.indexOf(name);
    if (i < 0) throw new EngineError(`table ${this.kind.name} has no index ${name}`);
    return i;
  }

  /**
   * Sets a row, or without one deletes and returns the old one. This is one long function, because V8 compiles a copy of
   * each short one into every caller, and a table has hundreds of those.
   */
  private write(key: string, row: V | undefined): V | undefined {
    const { indexOf } = this.kind;
    const value = withoutDrafts(row);
    const old = value === undefined || indexOf.length > 0 ? this.rows.get(key) : undefined;
    if (value === undefined && old === undefined) return undefined;
    this.changes++;
    this.kept = undefined;
    if (this.rows === NO_ROWS) this.allocate();
    for (let i = 0; i < indexOf.length; i++) {
      const of = indexOf[i] as IndexOf<V>;
      const before = old === undefined ? undefined : of(old, key);
      const after = value === undefined ? undefined : of(value, key);
      if (before === after || isSameList(before, after)) continue;
      const index = this.indexed[i] as Index;
      if (typeof before === 'string') remove(index, before, key);
      else if (before !== undefined) for (const one of before) remove(index, one, key);
      if (typeof after === 'string') add(index, after, key);
      else if (after !== undefined) for (const one of after) add(index, one, key);
    }
    if (value === undefined) this.rows.delete(key);
    else this.rows.set(key, value);
    return old;
  }
}

function add(index: Index, value: string, key: string): void {
  const keys = index.get(value);
  if (keys === undefined) index.set(value, key);
  else if (typeof keys === 'string') index.set(value, new Set([keys, key]));
  else keys.add(key);
}

function remove(index: Index, value: string, key: string): void {
  const keys = index.get(value);
  const isLast = typeof keys === 'object' ? keys.delete(key) && keys.size === 0 : keys === key;
  if (isLast) index.delete(value);
}

/** By content, not by identity: a row that came out of a snapshot shares no lists, and must keep its place all the same. */
function isSameList(a: string | readonly string[] | undefined, b: string | readonly string[] | undefined): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
