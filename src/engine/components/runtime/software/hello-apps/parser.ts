/** What the parsers of Go and Python share. They turn a source straight into functions that follow it. */
import { type Expression, type Scope, type Statement, Unread, unread, type Value } from './reading.ts';

export interface Token {
  /** A string keeps its quotes. The end of a statement is a semicolon. */
  readonly text: string;
  readonly line: number;
  readonly column: number;
}

export const isName = (text: string): boolean => /^[A-Za-z_]\w*$/.test(text);

/** The matches of a pattern that covers the whole source, with their places. */
export function tokensOf(source: string, pattern: RegExp): Token[] {
  let line = 1;
  let lineStart = 0;
  return [...source.matchAll(pattern)].map(({ 0: text, index }) => {
    const token = { text, line, column: index - lineStart };
    line += text.split('\n').length - 1;
    if (text.includes('\n')) lineStart = index + text.lastIndexOf('\n') + 1;
    return token;
  });
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '\n': '',
  '\\': '\\',
  '"': '"',
  "'": "'",
};

export const unescaped = (text: string): string =>
  text.replace(/\\(u[\da-f]{4}|.)/gis, (_all, code: string) =>
    code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? unread()),
  );

const DEPTH_MAX = 40;

export abstract class Parser {
  protected at = 0;
  private depth = 0;
  private readonly lines: readonly string[];

  constructor(
    protected readonly file: string,
    source: string,
    protected readonly tokens: readonly Token[],
  ) {
    this.lines = source.split('\n');
  }

  /** Reads one statement, with its end. */
  protected abstract plainStatement(): Statement;
  /** Moves past the statement that begins here. */
  protected abstract skipStatement(): void;
  protected abstract operand(): Expression;
  protected abstract operate(sign: string, left: Value, right: () => Value, scope: Scope): Value;
  /** The binary operators, those that bind least first. */
  protected abstract readonly levels: readonly (readonly string[])[];

  /** One that cannot be parsed is a problem only once the reader comes to it. */
  protected statement(): Statement {
    const start = this.at;
    const { line } = this.tokens[start] ?? unread();
    let follow: Statement = unread;
    try {
      follow = this.nested(() => this.plainStatement());
    } catch (error) {
      if (!(error instanceof Unread)) throw error;
      this.at = start;
      this.skipStatement();
    }
    return this.located(line, follow);
  }

  protected located(line: number, follow: Statement): Statement {
    const place = { file: this.file, line, text: this.lines[line - 1]?.trim() ?? '' };
    return (scope) => {
      try {
        scope.reading.comeTo(place);
        return follow(scope);
      } catch (error) {
        if (error instanceof Unread) error.place ??= place;
        throw error;
      }
    };
  }

  protected nested<T>(read: () => T): T {
    if (this.depth >= DEPTH_MAX) unread();
    this.depth++;
    try {
      return read();
    } finally {
      this.depth--;
    }
  }

  protected binary(level = 0): Expression {
    const signs = this.levels[level];
    if (signs === undefined) return this.nested(() => this.operand());
    const first = this.binary(level + 1);
    const rest: [string, Expression][] = [];
    while (signs.includes(this.peek())) rest.push([this.take(), this.binary(level + 1)]);
    if (rest.length === 0) return first;
    return (scope) =>
      rest.reduce((left, [sign, right]) => this.operate(sign, left, () => right(scope), scope), first(scope));
  }

  /** Items with commas between them, and the bracket that closes them. */
  protected listUntil<T>(end: string, item: () => T): T[] {
    const items: T[] = [];
    while (!this.accept(end)) {
      items.push(item());
      if (this.peek() !== end) this.expect(',');
    }
    return items;
  }

  protected peek(ahead = 0): string {
    return this.tokens[this.at + ahead]?.text ?? '';
  }

  protected take(): string {
    return (this.tokens[this.at++] ?? unread()).text;
  }

  protected accept(text: string): boolean {
    if (this.peek() !== text) return false;
    this.at++;
    return true;
  }

  protected expect(text: string): void {
    if (!this.accept(text)) unread();
  }

  protected name(): string {
    return isName(this.peek()) ? this.take() : unread();
  }

  /** The names of `a, b = ...` if one of these signs follows them. */
  protected targets(...signs: string[]): string[] | undefined {
    let ahead = 0;
    while (isName(this.peek(ahead)) && this.peek(ahead + 1) === ',') ahead += 2;
    if (!isName(this.peek(ahead)) || !signs.includes(this.peek(ahead + 1))) return undefined;
    const names = [this.name()];
    while (this.accept(',')) names.push(this.name());
    return names;
  }
}

/** What follows an operand: a member, an index or a call. */
export type Suffix = (value: Value, scope: Scope) => Value;

export const withSuffixes =
  (first: Expression, suffixes: readonly Suffix[]): Expression =>
  (scope) =>
    suffixes.reduce((value, suffix) => suffix(value, scope), first(scope));

export const constant =
  (value: Value): Expression =>
  () =>
    value;
