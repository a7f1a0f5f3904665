/**
 * Puts the memory of any process into the one interpreter. A second interpreter would run more slowly than copying takes,
 * because JavaScript engines compile the best code for a function that exists only once. Nothing here changes a result.
 */
import { copyOf, type MemoryImage } from '../../../os/javascript/interpreter.ts';
import { digestOf } from './digest.ts';
import { Images } from './images.ts';
import { Journal } from './journal.ts';
import { lastPointOf, type NodeMemory, type Point } from './memory.ts';
import { imageOf } from './pages.ts';
import { type Guest, Runner } from './runner.ts';

const MOST_BASES = 12;

export class Swapper {
  readonly runner: Runner;
  /** Bases are never overwritten, unlike the other images. */
  private readonly bases = new Map<string, MemoryImage>();
  private readonly empty: MemoryImage;
  /** Where processes were when others took their turn. A process takes its image back when it continues. */
  private readonly latest: Images;
  /** Points that processes return to, or that a copy has left behind when it ran ahead. */
  private readonly landmarks: Images;
  /** The id of the memory in the interpreter. There is none during an input, so an exception leaves nothing behind. */
  private held: string | undefined;

  constructor(guest: Guest, cacheMiB: number) {
    this.latest = new Images((2 * cacheMiB) / 3);
    this.landmarks = new Images(cacheMiB / 3);
    this.runner = new Runner(guest);
    this.empty = this.tidyCopy();
  }

  /** After this, the interpreter is ready for the process's next input. */
  load(memory: NodeMemory): void {
    const { runner, latest, landmarks } = this;
    const { origin, tail } = memory;
    const points = [origin, ...tail];
    const lastKept = (): number =>
      points.findLastIndex(({ id }) => id === this.held || latest.has(id) || landmarks.has(id));
    const isHeld = this.held !== undefined && points[lastKept()]?.id === this.held;
    // This can push an image out of the cache, so the point to begin with is chosen afterwards.
    if (!isHeld) this.putAside();
    const start = lastKept();
    const point = points[start];
    if (!isHeld) {
      const image = point && (landmarks.get(point.id) ?? latest.get(point.id));
      runner.restoreMemory(image ?? this.imageOfOrigin(memory));
      if (point) latest.delete(point.id);
    }
    this.held = undefined;
    for (const entry of tail.slice(Math.max(0, start))) {
      runner.run(entry.input, new Journal(entry.answers, memory.startedAt));
      if (entry.fingerprint !== undefined) runner.tidy();
    }
    const last = lastPointOf(memory);
    if (isLandmark(last, memory)) landmarks.add(last.id, runner.view());
  }

  /** Says which memory an input has left in the interpreter. */
  hold(id: string): void {
    this.held = id;
  }

  /** The memory after the layer and these packages have loaded. */
  baseOf(packages: readonly string[]): MemoryImage {
    const last = packages.at(-1);
    if (last === undefined) return this.empty;
    const key = digestOf(...packages);
    let base = this.bases.get(key);
    if (base === undefined) {
      const before = copyOf(this.runner.view());
      const smaller = this.baseOf(packages.slice(0, -1));
      this.runner.restoreMemory(smaller);
      base = this.runner.preload(last) ? this.tidyCopy() : smaller;
      this.runner.restoreMemory(before);
    }
    this.bases.delete(key);
    this.bases.set(key, base);
    for (const oldest of this.bases.keys()) if (this.bases.size > MOST_BASES) this.bases.delete(oldest);
    return base;
  }

  private putAside(): void {
    const { held } = this;
    this.held = undefined;
    if (held !== undefined && !this.landmarks.has(held)) this.latest.add(held, this.runner.view());
  }

  private imageOfOrigin({ packages, origin }: NodeMemory): MemoryImage {
    const base = this.baseOf(packages);
    return origin.pages ? imageOf(origin.pages, base) : base;
  }

  private tidyCopy(): MemoryImage {
    this.runner.tidy();
    return copyOf(this.runner.view());
  }
}

/** The start is one, because it is much the dearest input to repeat. */
function isLandmark(point: Point, { origin, tail }: NodeMemory): boolean {
  return point.fingerprint !== undefined || tail.length === (origin.pages ? 0 : 1);
}
