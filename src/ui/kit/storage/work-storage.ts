/**
 * Keeps one lab or one cluster in the site's IndexedDB. One tab holds it at a time: opening it takes it from the tab that
 * had it, and that tab's saves are refused from then on.
 */

import { readJson } from '../../../model/text/read-json.ts';
import { mayStore, stored, store as storeText } from '../stored.ts';
import { inTransaction, resultOf, type StoreName } from './database.ts';

/** How one kind of work is stored. */
export interface WorkFormat<Work> {
  readonly store: StoreName;
  /** The name of the part that has its text. */
  readonly part: string;
  /** Undefined for a text that is damaged, or of a later version. */
  read(text: string): Work | undefined;
  /** What the work has beyond the stored one. It has to be small enough for `localStorage`. */
  latestOf(work: Work, stored: Work | undefined): object;
  /** The stored text with that. If the two do not fit together, the stored one stays. */
  withLatest(stored: string | undefined, latest: object): string | undefined;
  /** What a list shows of it, without reading all of it. */
  summaryOf?(work: Work): object;
}

/** See src/runs/saving/resume-point.ts. */
export interface Resume {
  readonly build: string;
  readonly point: string;
}

export interface Kept {
  readonly text?: string | undefined;
  readonly resume?: Resume | undefined;
}

/** `taken`: another tab holds the work. */
export type Saving = 'saved' | 'taken' | 'full' | 'blocked';

/** What is in `localStorage` until IndexedDB has it too, beside the fields of its format. */
interface Latest {
  /** The tab that has written it, and the holder whose work it continues. They differ if the storage was full. */
  readonly by?: string;
  readonly over?: string | undefined;
}

export const LATEST = ' (latest)';

export class WorkStorage<Work> {
  readonly #format: WorkFormat<Work>;
  readonly #key: string;
  /** A later tab has a greater one. */
  readonly #holder = `${Date.now()} ${Math.random()}`;
  readonly #channel: BroadcastChannel;
  /** The holder that is stored. It is an earlier tab for as long as a full storage refuses this one. */
  #storedHolder: string | undefined;
  /** What IndexedDB has. Undefined while nothing can be stored. */
  #stored: { readonly work?: Work | undefined } | undefined;
  /** The work that `saveAtOnce` has written last. */
  #latest: Work | undefined;

  /** Nothing has been stored under a key that `isNew`, so it need not be taken. */
  constructor(format: WorkFormat<Work>, key: string, isNew = false) {
    this.#format = format;
    this.#key = key;
    this.#channel = new BroadcastChannel(key);
    if (isNew) this.#stored = {};
  }

  onTaken(hear: () => void): void {
    this.#channel.onmessage = hear;
  }

  /** What is stored stays, and saves that are under way go on. */
  close(): void {
    this.#channel.close();
  }

  /** Reads what is kept, and leaves it to its holder. Undefined if the browser lets the site store nothing. */
  read(): Promise<Kept | undefined> {
    return inTransaction(this.#format.store, 'readonly', (store) => this.#readIn(store)).catch(() => undefined);
  }

  /** The same, and makes this tab the holder. */
  async take(): Promise<Kept | undefined> {
    let kept: (Kept & { readonly before: string | undefined }) | undefined;
    const saving = await this.#change(async (store) => {
      const read = await this.#readIn(store);
      kept = read;
      this.#storedHolder = read.holder;
      store.put(this.#holder, [this.#key, 'holder']);
      const work = read.text === read.before ? undefined : this.#format.read(read.text ?? '');
      if (work !== undefined) this.#put(store, work, read.text);
      return 'saved';
    });
    if (saving === 'saved') {
      this.#storedHolder = this.#holder;
      storeText('localStorage', this.#key + LATEST);
    }
    this.#stored = kept && { work: this.#format.read((saving === 'saved' ? kept.text : kept.before) ?? '') };
    this.#channel.postMessage('taken');
    return kept;
  }

  /** With `resume`, the resume point is renewed too. */
  async save(work: Work, resume?: Resume): Promise<Saving> {
    const latest = this.#latest;
    const saving = await this.#asHolder((store) => {
      this.#put(store, work);
      store.put(this.#holder, [this.#key, 'holder']);
      if (resume) store.put(resume, [this.#key, 'resume']);
    });
    if (saving === 'taken') this.#stored = undefined;
    if (saving !== 'saved') return saving;
    this.#storedHolder = this.#holder;
    this.#stored = { work };
    if (this.#latest !== latest && this.#latest !== undefined) this.saveAtOnce(this.#latest);
    else this.#forgetLatest();
    return saving;
  }

  /** IndexedDB drops what it has not finished when the reader leaves the page. `localStorage` is written at once. */
  saveAtOnce(work: Work): void {
    if (this.#stored === undefined || this.#isLatestOfLaterTab()) return;
    const latest = { ...this.#format.latestOf(work, this.#stored.work), by: this.#holder, over: this.#storedHolder };
    this.#latest = work;
    storeText('localStorage', this.#key + LATEST, JSON.stringify(latest));
  }

  /** Makes room in a full storage: the run alone is enough, and far smaller. */
  async forgetResume(): Promise<void> {
    await this.#asHolder((store) => store.delete([this.#key, 'resume']));
  }

  /** Deleting works in a full storage too. The tab goes on holding the key. */
  async forget(): Promise<void> {
    const saving = await this.#asHolder((store) => {
      for (const name of [this.#format.part, 'resume']) store.delete([this.#key, name]);
    });
    storeText('localStorage', this.#key + LATEST);
    if (saving === 'saved') this.#stored = {};
  }

  async #readIn(store: IDBObjectStore): Promise<Kept & { before: string | undefined; holder: string | undefined }> {
    const names = [this.#format.part, 'resume', 'holder'];
    const [before, resume, holder] = await Promise.all(names.map((name) => resultOf(store.get([this.#key, name]))));
    const latest = this.#readLatest();
    // The first save may have ended just as the page was left.
    const continues = latest !== undefined && (latest.over === holder || latest.by === holder);
    return { text: continues ? this.#format.withLatest(before, latest) : before, resume, before, holder };
  }

  #put(store: IDBObjectStore, work: Work, text = JSON.stringify(work)): void {
    const { part, summaryOf } = this.#format;
    store.put(text, [this.#key, part]);
    if (summaryOf) store.put(summaryOf(work), [this.#key, 'summary']);
  }

  #readLatest(): Latest | undefined {
    const json = readJson(stored('localStorage', this.#key + LATEST) ?? '');
    return 'value' in json ? Object(json.value) : undefined;
  }

  #isLatestOfLaterTab(): boolean {
    return (this.#readLatest()?.by ?? '') > this.#holder;
  }

  #forgetLatest(): void {
    if (!this.#isLatestOfLaterTab()) storeText('localStorage', this.#key + LATEST);
  }

  #asHolder(write: (store: IDBObjectStore) => void): Promise<Saving> {
    return this.#change(async (store) => {
      // There is none if the storage has been cleared since the work was opened.
      const holder = (await resultOf(store.get([this.#key, 'holder']))) ?? this.#holder;
      if (holder !== this.#holder && holder !== this.#storedHolder) return 'taken';
      if (!mayStore()) return 'blocked';
      write(store);
      return 'saved';
    });
  }

  #change(work: (store: IDBObjectStore) => Promise<Saving>): Promise<Saving> {
    return inTransaction(this.#format.store, 'readwrite', work).catch((error: DOMException | null) =>
      error?.name === 'QuotaExceededError' ? 'full' : 'blocked',
    );
  }
}
