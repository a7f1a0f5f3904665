/** The text of an editor and the texts that it has replaced, which all tabs of a browser share. */

import { storeAll, stored } from './stored.ts';
import { reportSaving, type Work } from './unsaved.ts';

export interface DraftOptions {
  /** The key of the draft that was written last. The keys of the others begin with it. */
  readonly key: string;
  readonly work: Work;
  /** How many other drafts are kept. */
  readonly most: number;
}

/**
 * Each tab has a draft of its own. Whenever it saves, it reads the storage again, takes out the last version of its own
 * draft, and keeps all the rest as other drafts. What the browser refuses to store lasts as long as the page.
 */
export class Drafts {
  private readonly options: DraftOptions;
  private readonly otherKeys: readonly string[];
  private readonly listeners = new Set<() => void>();
  private present: string | undefined;
  /** The version of this tab's draft that it has last read or stored. */
  private saved: string | undefined;
  /** The drafts that this tab has replaced since then. */
  private replaced: readonly string[] = [];

  constructor(options: DraftOptions) {
    const { key, most } = options;
    this.options = options;
    this.otherKeys = Array.from({ length: most }, (_, i) => `${key} (earlier${i ? ` ${i + 1}` : ''})`);
    this.saved = stored('localStorage', key);
    this.present = this.saved;
  }

  get text(): string | undefined {
    return this.present;
  }

  /** The earlier drafts and those of other tabs, the newest first. */
  others(): readonly string[] {
    const inStorage = this.inStorage().filter((draft) => draft !== this.saved);
    return this.fitting([...this.replaced, ...inStorage], this.present);
  }

  /** Saves a new version of this tab's draft. */
  edit(text: string): void {
    if (text !== this.present) globalThis.addEventListener?.('storage', this.rescue);
    this.save(text);
  }

  /** Goes on with another draft. `worked` is the text that it replaces, if that has work in it. */
  replace(next: string, worked: string | undefined): void {
    globalThis.removeEventListener?.('storage', this.rescue);
    if (worked !== undefined) this.replaced = [worked, ...this.replaced];
    this.save(next);
  }

  /** Calls the listener when the other drafts may have changed, until the returned function is called. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    addEventListener('storage', listener);
    return () => {
      this.listeners.delete(listener);
      removeEventListener('storage', listener);
    };
  };

  private save(text: string): void {
    this.present = text;
    if (reportSaving(this.options.work, this.write(text, this.others()))) {
      this.saved = text;
      this.replaced = [];
    }
    for (const listener of this.listeners) listener();
  }

  /** A tab that was opened later began with this tab's draft, and takes it for its own when it writes over it. */
  private readonly rescue = ({ key }: StorageEvent): void => {
    if (key !== this.options.key || this.saved === undefined) return;
    const inStorage = this.inStorage();
    const latest = stored('localStorage', key);
    if (inStorage.includes(this.saved)) return;
    if (!this.write(latest, this.fitting([this.saved, ...inStorage], latest))) reportSaving(this.options.work, false);
  };

  private inStorage(): string[] {
    return [this.options.key, ...this.otherKeys].flatMap((key) => stored('localStorage', key) ?? []);
  }

  /** As many of the drafts as are kept beside the latest. */
  private fitting(drafts: readonly string[], latest: string | undefined): string[] {
    return [...new Set(drafts)].filter((draft) => draft !== latest && draft.trim() !== '').slice(0, this.options.most);
  }

  private write(latest: string | undefined, others: readonly string[]): boolean {
    const earlier = this.otherKeys.map((key, i) => [key, others[i]] as const);
    return storeAll('localStorage', new Map([[this.options.key, latest], ...earlier]));
  }
}
