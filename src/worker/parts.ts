import { addPart, type PartName, partMissedIn, takeExpectedParts } from '../engine/kernel/parts.ts';
import type { ToWorker } from '../model/channel/messages.ts';

/** Fetches the script of a part. */
export type Download = (name: PartName) => Promise<{ default: object }>;

/** The build makes a script of each file in that folder (scripts/build/part-scripts.ts). */
export const download: Download = (name) => {
  if (name === 'comparison') return import('./comparison/side-by-side.ts');
  if (name === 'drill') return import('../own-app/play/index.ts');
  if (name === 'lessons') return import('../lessons/playing.ts');
  if (name === 'sharing') return import('../runs/sharing/index.ts');
  if (name === 'import') return import('../own-app/import/index.ts');
  return name === 'teaching' ? import('../lessons/teaching.ts') : import(`../engine/parts/${name}.ts`);
};

/** What loading parts needs of the host. */
interface Resumer {
  readonly download: Download;
  receive(message: ToWorker): void;
  /** Ticks may go on. */
  wake(): void;
  /** A script has not arrived. */
  onMissing(): void;
}

/**
 * Loads the part that a message or a tick has missed. Meanwhile time stands still and messages wait, in their order. If
 * a script does not arrive, only what needs it goes on waiting, until the page asks to try again.
 */
export class PartLoader {
  private readonly host: Resumer;
  private readonly failed = new Set<PartName>();
  private readonly fetchedAhead = new Set<PartName>();
  private readonly waiting: ToWorker[] = [];
  /** Messages that need a script which has not arrived. */
  private readonly stuck: ToWorker[] = [];
  private readonly downloads = new Map<PartName, Promise<boolean>>();
  private isLoading = false;
  /** A tick needs such a script. */
  private isStalled = false;

  constructor(host: Resumer) {
    this.host = host;
  }

  get holdsTime(): boolean {
    return this.isLoading || this.isStalled;
  }

  hasFailed(name: PartName): boolean {
    return this.failed.has(name);
  }

  /** Whether the message is not for now. */
  holds(message: ToWorker): boolean {
    if (this.isLoading) return this.waiting.push(message) > 0;
    // It may bring another cluster or another time, which can do without the script.
    if (message.type !== 'query') this.isStalled = false;
    if (message.type !== 'retryScript') return false;
    this.failed.clear();
    this.resume(this.stuck);
    return true;
  }

  /** Does the work of a tick, or of a message, which is received again if it misses a part. */
  attempt(work: () => void, message?: ToWorker): void {
    const name = partMissedIn(work);
    this.fetchAhead(takeExpectedParts());
    if (name === undefined) return;
    if (this.failed.has(name)) {
      if (message === undefined) this.isStalled = true;
      else this.stuck.push(message);
      return;
    }
    if (message !== undefined) this.waiting.unshift(message);
    if (!this.isLoading) void this.load(name);
  }

  private async load(name: PartName): Promise<void> {
    this.isLoading = true;
    if (!(await this.fetch(name))) {
      this.failed.add(name);
      this.host.onMissing();
    }
    this.isLoading = false;
    this.resume(this.waiting);
  }

  /** Nothing waits for these parts. One that does not arrive is asked for again when it is needed. */
  fetchAhead(names: readonly PartName[]): void {
    for (const name of names) {
      if (!this.fetchedAhead.has(name)) void this.fetch(name);
      this.fetchedAhead.add(name);
    }
  }

  /** Resolves to whether the part has arrived. */
  private fetch(name: PartName): Promise<boolean> {
    const download = async (): Promise<boolean> => {
      try {
        addPart(name, (await this.host.download(name)).default);
        return true;
      } catch {
        return false;
      }
    };
    const arrival = this.downloads.get(name) ?? download().finally(() => this.downloads.delete(name));
    this.downloads.set(name, arrival);
    return arrival;
  }

  private resume(messages: ToWorker[]): void {
    for (const message of messages.splice(0)) this.host.receive(message);
    this.host.wake();
  }
}
