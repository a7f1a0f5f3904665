/** A browser's storage, which can be full. */
export class TestStorage implements Storage {
  readonly texts: Map<string, string>;
  /** How many characters it holds at most. */
  room = Number.POSITIVE_INFINITY;

  constructor(texts: Readonly<Record<string, string>> = {}) {
    this.texts = new Map(Object.entries(texts));
  }

  get length(): number {
    return this.texts.size;
  }

  /** Leaves room only for what it holds now. */
  fill(): void {
    this.room = sizeOf(this.texts);
  }

  key(index: number): string | null {
    return [...this.texts.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.texts.get(key) ?? null;
  }

  setItem(key: string, text: string): void {
    if (sizeOf(new Map(this.texts).set(key, text)) > this.room) throw new DOMException('full', 'QuotaExceededError');
    this.texts.set(key, text);
  }

  removeItem(key: string): void {
    this.texts.delete(key);
  }

  clear(): void {
    this.texts.clear();
  }
}

const sizeOf = (texts: ReadonlyMap<string, string>): number => [...texts].flat().join('').length;
