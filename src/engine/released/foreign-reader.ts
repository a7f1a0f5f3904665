import { isObject, Reader } from '../kernel/snapshot.ts';
import { defineTable, tableOfKind } from '../kernel/table.ts';

// Older snapshots have such a table, which nothing reads.
defineTable('containerd/cpu-debts');

/** Reads the parts of another engine's snapshot that are asked for. The rest may be unreadable. */
export class ForeignReader extends Reader {
  /** One field of an object, still unread. */
  field(dump: unknown, name: string): unknown {
    return this.fieldsOf(dump)[name];
  }

  /** An object whose fields are read when they are used. */
  lazily<T>(dump: unknown): T {
    const object = {};
    for (const [name, value] of Object.entries(this.fieldsOf(dump)))
      Object.defineProperty(object, name, { get: () => this.read(value), enumerable: true });
    return object as T;
  }

  private fieldsOf(dump: unknown): Record<string, unknown> {
    if (!isObject(dump)) return {};
    return typeof dump.$ === 'number' ? this.fieldsOf(this.shared[dump.$]) : dump;
  }

  /** The indexes of a table may have changed, so they are built anew. */
  protected override value(dump: unknown): unknown {
    if (!isObject(dump) || typeof dump.$table !== 'string') return super.value(dump);
    const table = tableOfKind(dump.$table);
    for (const [key, row] of dump.rows as [string, unknown][]) table.set(key, this.read(row));
    return table;
  }
}
