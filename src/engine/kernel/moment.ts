import { addWork } from '../../model/work.ts';
import { Choices } from './choices.ts';
import type { Kernel } from './kernel.ts';
import { type KeptLog, MessageLog } from './message-log.ts';
import { dumpOf, fill, kernelOf, type Snapshot } from './snapshot.ts';
import { classNamed, classOf } from './snapshot-class.ts';
import { Table, TableImage } from './table.ts';
import type { Definitions } from './types.ts';

/**
 * A whole cluster as it was, in memory: it shares with the cluster and with other moments all that never changes (API
 * objects, messages, rows and unchanged tables) and costs what has changed since the last one. Any number of clusters
 * can continue from it.
 */
export interface Moment {
  readonly dump: Omit<Snapshot, 'shared'>;
  readonly log: KeptLog;
  readonly objectLimit: number | undefined;
  readonly choices: Pick<Choices, 'saved' | 'last'>;
  /** About how much memory it takes beside the moment before it. */
  readonly bytes: number;
}

/** About what a row of a table, a key of an index, and a small object take in memory; measured with V8. */
const ROW_BYTES = 50;
const INDEX_BYTES = 180;
const OBJECT_BYTES = 90;
/** The same for a key within an index, and for the value of a row, such as a request or a version of an API object. */
const INDEXED_ROW_BYTES = 30;
const VALUE_BYTES = 800;

/** What a moment consists of: the images of its tables, and so many bytes of other objects. */
const contents = new WeakMap<Moment['dump'], { readonly images: readonly TableImage[]; readonly bytes: number }>();

export function takeMoment(kernel: Kernel, more: unknown): Moment {
  addWork('kept', kernel.processes.size);
  const copier = new Copier();
  const dump = dumpOf(kernel, more, copier.transfer);
  const log = kernel.log.keep(kernel.nextMessageId);
  const choices = { saved: kernel.choices.saved, last: kernel.choices.last };
  const bytes = copier.objectBytes + dump.queue.length * 8 + dump.links.length * 100;
  contents.set(dump, { images: copier.images, bytes });
  return {
    dump,
    log,
    choices,
    objectLimit: kernel.objectLimit,
    bytes: bytes + copier.newTableBytes,
  };
}

/** About how much memory a moment holds that an earlier one does not. The further they lie apart, the less they share. */
export function bytesBeside(moment: Moment, earlier: Moment): number {
  const { images = [], bytes = 0 } = contents.get(moment.dump) ?? {};
  const earlierImages = new Set(contents.get(earlier.dump)?.images);
  const values = new Set<unknown>();
  let tableBytes = 0;
  // What is left in the set afterwards are the tables that have changed since.
  const own = images.filter((image) => !earlierImages.delete(image));
  for (const { rows } of earlierImages) for (const value of rows.values()) values.add(value);
  const known = values.size;
  for (const image of own) {
    tableBytes += bytesOfImage(image) + image.rows.size * image.indexed.length * INDEXED_ROW_BYTES;
    for (const value of image.rows.values()) if (typeof value === 'object') values.add(value);
  }
  return bytes + tableBytes + (values.size - known) * VALUE_BYTES;
}

const bytesOfImage = ({ rows, indexed }: TableImage): number =>
  indexed.reduce((bytes, index) => bytes + index.size * INDEX_BYTES, rows.size * ROW_BYTES);

/** A kernel that goes on from a moment exactly as the original did. */
export function continueMoment(
  definitions: Definitions,
  { dump, log, choices, objectLimit }: Moment,
): { kernel: Kernel; more: unknown } {
  const continued = kernelOf(definitions, dump, new Copier().transfer);
  continued.kernel.log = MessageLog.of(log);
  continued.kernel.choices = new Choices(continued.kernel, choices.saved, choices.last);
  continued.kernel.objectLimit = objectLimit;
  return continued;
}

/** Returns an existing kernel to an earlier moment, and gives back the state that was stored with it. */
export function returnTo(kernel: Kernel, { dump, log, choices }: Moment): unknown {
  kernel.clear();
  kernel.log = MessageLog.of(log);
  kernel.choices = new Choices(kernel, choices.saved, choices.last);
  return fill(kernel, dump, new Copier().transfer);
}

/** A value of a class, as what its content can be rebuilt from. */
class Kept {
  readonly name: string;
  readonly dump: unknown;

  constructor(name: string, dump: unknown) {
    this.name = name;
    this.dump = dump;
  }
}

/** Frozen values in which there is nothing that changes. */
const unchanging = new WeakSet<object>();

/** API objects, values of etcd. */
const isShared = (value: object): boolean => 'metadata' in value || 'modRevision' in value;

/**
 * Copies what is mutable and shares the rest. It converts live tables and class instances to their stored form, and
 * back.
 */
class Copier {
  objectBytes = 0;
  /** Of the tables that no moment had yet. */
  newTableBytes = 0;
  readonly images: TableImage[] = [];
  private readonly done = new Map<object, unknown>();
  readonly transfer = {
    value: (value: unknown): unknown => this.copy(value),
    message: (message: unknown): unknown => message,
  };

  private copy(value: unknown): unknown {
    if (typeof value !== 'object' || value === null || unchanging.has(value) || isShared(value)) return value;
    const prototype = Object.getPrototypeOf(value) as object | null;
    if (prototype === Object.prototype || prototype === null) return this.record(value as Record<string, unknown>);
    if (prototype === Array.prototype) return this.list(value as unknown[]);
    if (!this.done.has(value)) this.done.set(value, this.special(value));
    return this.done.get(value);
  }

  private record(value: Record<string, unknown>): object {
    const copy = { ...value };
    let same = true;
    for (const name in copy) {
      const old = copy[name];
      if (typeof old !== 'object' || old === null) continue;
      const made = this.copy(old);
      if (made === old) continue;
      same = false;
      copy[name] = made;
    }
    return this.kept(value, copy, same);
  }

  private list(value: readonly unknown[]): object {
    const copy = value.map((item) => this.copy(item));
    return this.kept(value, copy, Object.isFrozen(value) && copy.every((item, i) => item === value[i]));
  }

  private kept(value: object, copy: object, same: boolean): object {
    if (same && Object.isFrozen(value)) {
      unchanging.add(value);
      return value;
    }
    this.objectBytes += OBJECT_BYTES;
    return copy;
  }

  private special(value: object): unknown {
    if (value instanceof Table) return this.imageOf(value);
    if (value instanceof TableImage) return value.table();
    if (value instanceof Kept) return classNamed(value.name).load(this.copy(value.dump));
    const [name, { dump }] = classOf(value);
    return new Kept(name, this.copy(dump(value as never)));
  }

  private imageOf(table: Table<unknown>): TableImage {
    const image = table.image((made) => {
      this.newTableBytes += bytesOfImage(made);
    });
    if (image.rows.size > 0) this.images.push(image);
    return image;
  }
}
