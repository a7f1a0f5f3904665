/**
 * What reading a Go or Python app works with. The reader follows constants and variables from the top of a program to the
 * place where it listens, and then through each handler. It stops at the first statement that could depend on anything else.
 */

export type Value = string | number | boolean | null | readonly Value[] | Map<string, Value> | Callable | Thing;
export type Callable = (args: readonly Value[], named: Readonly<Record<string, Value>>) => Value;

/** A module, an object or a struct. */
export class Thing {
  constructor(
    readonly kind: string,
    readonly members: Record<string, Value> = {},
  ) {}
}

export interface Place {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** The reader does not know what a statement does. */
export class Unread extends Error {
  place?: Place;
}

export function unread(): never {
  throw new Unread();
}

/** Python's exception, or Go's panic. */
export class Raised extends Error {}

export class Exited extends Error {
  constructor(readonly code: number) {
    super();
  }
}

const OPEN = '\uE000';
const CLOSE = '\uE001';

/** Stands in a text for what is known only later. The names are those of `templates.ts`. */
export const later = (placeholder: string): string => OPEN + placeholder + CLOSE;
export const PATH = later('pathname');

/** A text as a description has it. An empty placeholder keeps the app's own braces from being taken for one. */
export const asTemplate = (text: string): string =>
  text
    .replace(/\{(?=(env\.)?\w+[|}])/g, '{{env.0}')
    .replaceAll(OPEN, '{')
    .replaceAll(CLOSE, '}');

export const asText = (value: Value | undefined): string => (typeof value === 'string' ? value : unread());
export const asNumber = (value: Value | undefined): number => (typeof value === 'number' ? value : unread());

/** A text that is completely known by now. */
export const asKnownText = (value: Value | undefined): string =>
  asText(value).includes(OPEN) ? unread() : asText(value);

const TEXT_MAX = 200_000;
export const limited = (text: string): string => (text.length > TEXT_MAX ? unread() : text);

const STATEMENTS_MAX = 20_000;
const CALLS_MAX = 30;

export class Reading {
  /** What the program has written to its log: at its start, or for the request that is being read. */
  printed = '';
  /** Counts the requests that have been read. It is 0 while the program starts. */
  request = 0;
  /** The paths with which a handler has compared that of its request. */
  readonly comparedPaths = new Set<string>();
  /** Of the statement that was begun last. */
  place?: Place;
  private statements = 0;
  private calls = 0;

  constructor(private readonly variables: (name: string) => string | undefined) {}

  variable(name: Value | undefined): string | undefined {
    return this.variables(asKnownText(name)) ?? (name === 'HOSTNAME' ? later('hostname') : undefined);
  }

  print(text: string): null {
    this.printed = limited(this.printed + text);
    return null;
  }

  comeTo(place: Place): void {
    this.place = place;
    if (++this.statements > STATEMENTS_MAX) unread();
  }

  call<T>(work: () => T): T {
    if (this.calls >= CALLS_MAX) unread();
    this.calls++;
    try {
      return work();
    } finally {
      this.calls--;
    }
  }

  areEqual(a: Value, b: Value): boolean {
    const other = a === PATH ? b : b === PATH ? a : undefined;
    if (typeof other === 'string') this.comparedPaths.add(asKnownText(other));
    else if (typeof a === 'string' && typeof b === 'string' && a !== '' && b !== '')
      return asKnownText(a) === asKnownText(b);
    else if (typeof a === 'object' && typeof b === 'object' && a !== null && b !== null) unread();
    return a === b;
  }
}

export class Scope {
  readonly names = new Map<string, Value>();
  private readonly request: number;

  constructor(
    readonly reading: Reading,
    private readonly outer?: Scope,
  ) {
    this.request = reading.request;
  }

  inner(): Scope {
    return new Scope(this.reading, this);
  }

  get(name: string): Value {
    if (this.names.has(name)) return this.names.get(name) as Value;
    return this.outer ? this.outer.get(name) : unread();
  }

  /** What a request leaves for the next one is beyond a description. */
  assign(name: string, value: Value): void {
    if (!this.names.has(name)) (this.outer ?? unread()).assign(name, value);
    else if (this.request === this.reading.request) this.names.set(name, value);
    else unread();
  }
}

export type Expression = (scope: Scope) => Value;
/** It has a result if it returns from its function. */
export type Statement = (scope: Scope) => { readonly returned: Value } | undefined;

export const inOrder =
  (statements: readonly Statement[]): Statement =>
  (scope) => {
    for (const statement of statements) {
      const end = statement(scope);
      if (end) return end;
    }
    return undefined;
  };

export function memberOf(value: Value, name: string): Value {
  return value instanceof Thing && Object.hasOwn(value.members, name) ? (value.members[name] as Value) : unread();
}

export const called = (callee: Value, args: readonly Value[] = [], named: Record<string, Value> = {}): Value =>
  typeof callee === 'function' ? callee(args, named) : unread();

/** What both languages do with texts and whole numbers. */
export function operate(sign: string, a: Value, b: Value, reading: Reading): Value {
  if (sign === '==' || sign === '!=') return reading.areEqual(a, b) === (sign === '==');
  if (sign === '+' && typeof a === 'string') return limited(a + asText(b));
  const result = ON_NUMBERS[sign]?.(asNumber(a), asNumber(b)) ?? unread();
  return typeof result === 'number' && !Number.isSafeInteger(result) ? unread() : result;
}

const ON_NUMBERS: Readonly<Record<string, (a: number, b: number) => number | boolean>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '<<': (a, b) => a * 2 ** b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
};

/** `gap` follows each comma and colon. */
export function asJson(value: Value, sortsKeys: boolean, gap = '', depth = 0): string {
  if (depth > CALLS_MAX || typeof value === 'function') unread();
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const shown = (item: Value): string => asJson(item, sortsKeys, gap, depth + 1);
  if (Array.isArray(value)) return limited(`[${value.map(shown).join(`,${gap}`)}]`);
  const entries = value instanceof Map ? [...value] : unread();
  if (sortsKeys) entries.sort(([a], [b]) => (a < b ? -1 : 1));
  return limited(`{${entries.map(([key, item]) => `${JSON.stringify(key)}:${gap}${shown(item)}`).join(`,${gap}`)}}`);
}
