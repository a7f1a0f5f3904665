/** URLSearchParams, from the URL standard. */

type Pair = [name: string, value: string];

/** A sequence that is not valid UTF-8 becomes a replacement character, where `decodeURIComponent` would throw. */
export function percentDecoded(text: string): string {
  return text.replace(/(%[\da-f]{2})+/gi, (run) => {
    try {
      return decodeURIComponent(run);
    } catch {
      return Buffer.from(run.replaceAll('%', ''), 'hex').toString();
    }
  });
}

const encoded = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()~]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');

function pairsIn(query: string): Pair[] {
  const decoded = (text: string): string => percentDecoded(text.replaceAll('+', ' '));
  const fields = query.replace(/^\?/, '').split('&').filter(Boolean);
  return fields.map((field) => {
    const [name = '', ...value] = field.split('=');
    return [decoded(name), decoded(value.join('='))];
  });
}

/** Ties the parameters to the query of a URL, and reads them from it. */
export const FOLLOW = Symbol('follow');

export class URLSearchParams {
  #pairs: Pair[];
  #onChange: ((query: string) => void) | undefined;

  constructor(given: string | Iterable<readonly unknown[]> | Record<string, unknown> | null = '') {
    if (typeof given !== 'object' || given === null) this.#pairs = pairsIn(String(given ?? ''));
    else {
      const entries = Symbol.iterator in given ? [...given] : Object.entries(given);
      this.#pairs = entries.map(([name, value]) => [String(name), String(value)]);
    }
  }

  [FOLLOW](query: string, onChange: (query: string) => void): this {
    this.#pairs = pairsIn(query);
    this.#onChange = onChange;
    return this;
  }

  #change(pairs: Pair[]): void {
    this.#pairs = pairs;
    this.#onChange?.(this.toString());
  }

  get size(): number {
    return this.#pairs.length;
  }

  get(name: string): string | null {
    return this.getAll(name)[0] ?? null;
  }

  getAll(name: string): string[] {
    return this.#pairs.filter(([key]) => key === String(name)).map(([, value]) => value);
  }

  has(name: string, value?: string): boolean {
    return this.getAll(name).some((one) => value === undefined || one === value);
  }

  append(name: string, value: unknown): void {
    this.#change([...this.#pairs, [String(name), String(value)]]);
  }

  set(name: string, value: unknown): void {
    const at = this.#pairs.findIndex(([key]) => key === name);
    const others = this.#pairs.filter(([key]) => key !== name);
    this.#change(others.toSpliced(at < 0 ? others.length : at, 0, [String(name), String(value)]));
  }

  delete(name: string, value?: string): void {
    this.#change(this.#pairs.filter(([key, own]) => key !== name || (value !== undefined && own !== value)));
  }

  sort(): void {
    this.#change(this.#pairs.toSorted(([a], [b]) => Number(a > b) - Number(a < b)));
  }

  forEach(visit: (value: string, name: string, all: this) => void): void {
    for (const [name, value] of this.#pairs) visit(value, name, this);
  }

  keys(): Iterator<string> {
    return this.#pairs.map(([name]) => name).values();
  }

  values(): Iterator<string> {
    return this.#pairs.map(([, value]) => value).values();
  }

  entries(): Iterator<Pair> {
    return this.#pairs.map((pair): Pair => [...pair]).values();
  }

  [Symbol.iterator](): Iterator<Pair> {
    return this.entries();
  }

  toString(): string {
    return this.#pairs.map((pair) => pair.map(encoded).join('=')).join('&');
  }

  get [Symbol.toStringTag](): string {
    return 'URLSearchParams';
  }

  [Symbol.for('nodejs.util.inspect.custom')](): string {
    const pairs = this.#pairs.map(([name, value]) => `'${name}' => '${value}'`).join(', ');
    return `URLSearchParams ${pairs === '' ? '{}' : `{ ${pairs} }`}`;
  }
}
