/** Writes a lab or a cluster to its storage while the reader works, and a resume point now and then. */
import type { Resume, Saving, WorkStorage } from '../../kit/storage/work-storage.ts';

/** If only time has passed, the work is saved this often. */
const IDLE_SAVE_MS = 2_000;
/** A resume point is large. It is renewed this soon after an act, and otherwise this rarely. */
const POINT_AFTER_ACT_MS = 4_000;
const IDLE_POINT_MS = 20_000;
/** The engine stands still while it writes a point, and should do so for no more than this share of the time. */
const SHARE_OF_TIME = 0.05;

export interface Saved<Work> {
  readonly storage: WorkStorage<Work>;
  /** Only the build that wrote a resume point may read it. */
  readonly build: string;
  /** Null if there is none at the moment. */
  takePoint(): Promise<string | null>;
  report(saving: Saving): void;
}

export class Saver<Work> {
  readonly #of: Saved<Work>;
  #newest: Work | undefined;
  #saved = { at: 0, state: '' };
  #pointed = { at: performance.now(), acts: '', tookMs: 0 };
  #point: Resume | undefined;
  #isStopped = false;

  constructor(of: Saved<Work>) {
    this.#of = of;
  }

  /** `acts` changes with every act, and `state` with everything but the time. */
  async save(work: Work, acts: string, state: string): Promise<void> {
    this.#newest = work;
    void this.#renewPoint(acts);
    const isSame = acts + state === this.#saved.state && this.#point === undefined;
    if (this.#isStopped || (isSame && performance.now() - this.#saved.at < IDLE_SAVE_MS)) return;
    this.#saved = { at: performance.now(), state: acts + state };
    const { storage, report } = this.#of;
    const resume = this.#point;
    this.#point = undefined;
    let saving = await storage.save(work, resume);
    if (saving === 'full') {
      await storage.forgetResume();
      if (!this.#isStopped) saving = await storage.save(this.#newest);
    }
    report(saving);
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #renewPoint(acts: string): Promise<void> {
    const { at, tookMs } = this.#pointed;
    const began = performance.now();
    const everyMs = acts === this.#pointed.acts ? IDLE_POINT_MS : POINT_AFTER_ACT_MS;
    if (this.#isStopped || began - at < Math.max(everyMs, Math.min(IDLE_POINT_MS, tookMs / SHARE_OF_TIME))) return;
    this.#pointed.at = began;
    const point = await this.#of.takePoint();
    if (point === null) return;
    this.#pointed = { at: began, acts, tookMs: performance.now() - began };
    // It is stored with the next run that is asked for, which reaches at least as far.
    this.#point = { build: this.#of.build, point };
  }
}

/** Calls `save` whenever the page may be about to end, until the signal aborts. */
export function beforeLeaving(save: () => void, signal: AbortSignal): void {
  addEventListener('pagehide', save, { signal });
  document.addEventListener('visibilitychange', () => document.hidden && save(), { signal });
}
