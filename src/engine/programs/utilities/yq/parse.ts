/** Reads an expression of yq. It resembles jq's language, but its operators bind differently. */

export interface Expression {
  readonly name: string;
  readonly args: readonly Expression[];
  /** Of a literal, a key or a variable. */
  readonly text?: string;
}

/** The expression may be fine for the real yq. */
export class Unknown extends Error {}

/** Operators of equal precedence group from the right. Source: pkg/yqlib/operation.go */
const PRECEDENCE: readonly (readonly [RegExp, number])[] = [
  [/[-+*|]=|[=!<>]=|[=<>]|as\b/y, 40],
  [/\/\/|[-+*/%](?=[\s\d."([{$]|(str)?env)/y, 42],
  [/\|/y, 30],
  [/(and|or)\b/y, 20],
  [/:/y, 15],
  [/,/y, 10],
];
const KEY = /[^\s;}{:[\],|.()=!"]+/y;
const STRING = /"(?:\\\((?:[^()"]|"[^"]*"|\([^()]*\))*\)|\\.|[^"\\])*"/y;
const DEEPEST = 200;

const call = (name: string, ...args: Expression[]): Expression => ({ name, args });
const leaf = (name: string, text: string): Expression => ({ name, args: [], text });

export function parseExpression(text: string): Expression {
  const reader = new Reader(text.trim() || '.');
  const expression = reader.expression();
  reader.need(/$/y);
  return expression;
}

class Reader {
  private readonly text: string;
  private at = 0;
  private depth = 0;

  constructor(text: string) {
    this.text = text;
  }

  expression(least = 0): Expression {
    if (++this.depth > DEEPEST) throw new Unknown('it is too deep');
    let left = this.path();
    for (;;) {
      const start = this.at;
      const [operator, precedence] = this.operator() ?? [];
      if (operator === undefined || precedence === undefined || precedence < least) {
        this.at = start;
        this.depth--;
        return left;
      }
      left = call(operator, left, this.expression(precedence));
    }
  }

  need(pattern: RegExp): void {
    if (this.take(pattern) === undefined) throw new Unknown(`at character ${this.at + 1}`);
  }

  private operator(): readonly [string, number] | undefined {
    for (const [pattern, precedence] of PRECEDENCE) {
      const operator = this.take(pattern);
      if (operator !== undefined) return [operator, precedence];
    }
    return undefined;
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  private take(pattern: RegExp): string | undefined {
    this.match(/\s*/y);
    return this.match(pattern);
  }

  private path(): Expression {
    let left = this.primary();
    for (;;) {
      if (this.match(/\.?\[/y)) left = this.inBrackets(left);
      else if (this.match(/\.(?!\.)/y)) left = call('#index', left, this.key() ?? this.fail());
      else if (!this.match(/\?/y)) return left;
    }
  }

  private key(): Expression | undefined {
    const quoted = this.match(STRING);
    if (quoted !== undefined) return stringOf(quoted);
    const key = this.match(KEY);
    return key === undefined ? undefined : leaf('#string', key.replace(/\?$/, ''));
  }

  private inBrackets(of: Expression): Expression {
    if (this.take(/\]/y)) return call('#each', of);
    const slice = this.take(/-?\d*:-?\d*\]/y);
    if (slice !== undefined) return { ...call('#slice', of), text: slice.slice(0, -1) };
    return call('#index', of, this.upTo(/\]/y));
  }

  private upTo(end: RegExp): Expression {
    const inner = this.expression();
    this.need(end);
    return inner;
  }

  private primary(): Expression {
    if (this.take(/\.\.(?!\.)/y)) return call('..');
    if (this.take(/\./y)) {
      const key = this.key();
      return key === undefined ? call('.') : call('#index', call('.'), key);
    }
    if (this.take(/\(/y)) return this.upTo(/\)/y);
    if (this.take(/\[/y)) return this.take(/\]/y) ? call('#list') : call('#list', this.upTo(/\]/y));
    if (this.take(/\{/y)) return this.take(/\}/y) ? call('#map') : call('#map', this.upTo(/\}/y));
    const string = this.take(STRING);
    if (string !== undefined) return stringOf(string);
    const literal = this.take(/-?\d+(\.\d+)?(e[-+]?\d+)?|(true|false|null)\b|~/y);
    if (literal !== undefined) return leaf('#plain', literal);
    const variable = this.take(/\$\w+|(str)?env\(\w+\)/y);
    if (variable !== undefined) return leaf('#variable', variable);
    const name = this.take(/@?[a-z]\w*/iy) ?? this.fail();
    if (!this.match(/\(/y)) return call(`${name}/0`);
    const args = [this.expression()];
    while (this.take(/;/y)) args.push(this.expression());
    this.need(/\)/y);
    // Its arguments may be separated by a comma too.
    const [first] = args;
    const all = name === 'sub' && first?.name === ',' ? first.args : args;
    return call(`${name}/${all.length}`, ...all);
  }

  private fail(): never {
    throw new Unknown(`at character ${this.at + 1}`);
  }
}

function stringOf(quoted: string): Expression {
  const parts = quoted.slice(1, -1).split(/(?<!\\)\\\(((?:[^()"]|"[^"]*"|\([^()]*\))*)\)/);
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '"': '"', '\\': '\\' };
  const all = parts.map((part, i) =>
    i % 2 === 1
      ? parseExpression(part)
      : leaf(
          '#string',
          part.replace(/\\(.)/g, (both, one: string) => escapes[one] ?? both),
        ),
  );
  return all.length === 1 ? (all[0] as Expression) : call('#joined', ...all);
}
