/**
 * Keeps a lab in the site's IndexedDB. One tab holds a lab at a time: opening it takes it from the tab that had it, and
 * that tab's saves are refused from then on.
 */

const DATABASE = 'orrery-labs';
const STORE = 'labs';

export interface Kept {
  readonly lab?: string;
  /** See src/runs/saving/resume-point.ts. */
  readonly resume?: { readonly build: string; readonly point: string };
}

/** `taken`: another tab holds the lab. */
export type Saving = 'saved' | 'taken' | 'full' | 'blocked';

const resultOf = <Result>(request: IDBRequest<Result>): Promise<Result> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

export class LabStorage {
  readonly #key: string;
  readonly #holder = `${Date.now()} ${Math.random()}`;
  readonly #channel: BroadcastChannel;
  #database: Promise<IDBDatabase> | undefined;

  constructor(key: string) {
    this.#key = key;
    this.#channel = new BroadcastChannel(key);
  }

  onTaken(hear: () => void): void {
    this.#channel.onmessage = hear;
  }

  /** Makes this tab the holder, and reads what is kept. Undefined if the browser lets the site store nothing. */
  async take(): Promise<Kept | undefined> {
    let kept: Kept | undefined;
    await this.#change(async (store) => {
      const [lab, resume] = await Promise.all(['lab', 'resume'].map((name) => resultOf(store.get([this.#key, name]))));
      kept = { lab, resume };
      store.put(this.#holder, [this.#key, 'holder']);
      return 'saved';
    });
    this.#channel.postMessage('taken');
    return kept;
  }

  /** A value that is undefined is deleted. */
  save(kept: Kept): Promise<Saving> {
    return this.#change(async (store) => {
      // There is none if the storage was full when the lab was opened, or has been cleared since.
      const holder = (await resultOf(store.get([this.#key, 'holder']))) ?? this.#holder;
      if (holder !== this.#holder) return 'taken';
      for (const [name, value] of Object.entries({ ...kept, holder })) {
        if (value === undefined) store.delete([this.#key, name]);
        else store.put(value, [this.#key, name]);
      }
      return 'saved';
    });
  }

  async #change(work: (store: IDBObjectStore) => Promise<Saving>): Promise<Saving> {
    try {
      this.#database ??= openDatabase();
      const transaction = (await this.#database).transaction(STORE, 'readwrite');
      const ended = new Promise((resolve, reject) => {
        transaction.oncomplete = resolve;
        transaction.onabort = () => reject(transaction.error);
      });
      const [saving] = await Promise.all([work(transaction.objectStore(STORE)), ended]);
      return saving;
    } catch (error) {
      // The browser closes a connection when the site's data is cleared.
      this.#database = undefined;
      return (error as DOMException | null)?.name === 'QuotaExceededError' ? 'full' : 'blocked';
    }
  }
}

function openDatabase(): Promise<IDBDatabase> {
  const request = indexedDB.open(DATABASE, 1);
  request.onupgradeneeded = () => request.result.createObjectStore(STORE);
  return resultOf(request);
}
