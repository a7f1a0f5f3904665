/** Copies of the interpreter's memory by their ids. It is only a cache, and forgets those that were used longest ago. */
import type { MemoryImage } from '../../../os/javascript/interpreter.ts';

/** A copy has this much room to grow, so that its buffer can take the next one. */
const SPARE_BYTES = 2 ** 18;

export class Images {
  private readonly images = new Map<string, MemoryImage>();
  private readonly mostBytes: number;
  private bytes = 0;
  /** Clearing megabytes for a new buffer would take longer than copying into an old one. */
  private unused: ArrayBufferLike | undefined;

  constructor(mostMiB: number) {
    this.mostBytes = mostMiB * 2 ** 20;
  }

  has(id: string): boolean {
    return this.images.has(id);
  }

  get(id: string): MemoryImage | undefined {
    const image = this.images.get(id);
    if (image && this.images.delete(id)) this.images.set(id, image);
    return image;
  }

  /** Keeps a copy. */
  add(id: string, { statics, heap }: MemoryImage): void {
    if (this.get(id)) return;
    const length = statics.length + heap.length;
    const spare = (this.unused?.byteLength ?? 0) - length;
    const buffer =
      this.unused && spare >= 0 && spare <= 4 * SPARE_BYTES ? this.unused : new ArrayBuffer(length + SPARE_BYTES);
    const copy = {
      statics: new Uint8Array(buffer, 0, statics.length),
      heap: new Uint8Array(buffer, statics.length, heap.length),
    };
    copy.statics.set(statics);
    copy.heap.set(heap);
    this.unused = undefined;
    this.bytes += buffer.byteLength;
    for (const oldest of this.images.keys())
      if (this.bytes > this.mostBytes && this.images.size > 2) this.delete(oldest);
    this.images.set(id, copy);
  }

  /** The next `add` may overwrite the image. */
  delete(id: string): void {
    const buffer = this.images.get(id)?.heap.buffer;
    if (buffer === undefined) return;
    this.images.delete(id);
    this.bytes -= buffer.byteLength;
    this.unused = buffer;
  }
}
