import { parseJson } from '../../../../api/json.ts';
import { fail } from './values.ts';

/** Everything is a call: of an operator, of a form such as `if`, or of a function by its name. */
export interface Filter {
  readonly name: string;
  readonly args: readonly Filter[];
  /** Of a literal; the name of a variable; of a definition its name and parameters. */
  readonly value?: unknown;
}

const call = (name: string, ...args: Filter[]): Filter => ({ name, args });
const literal = (value: unknown): Filter => ({ name: '#literal', args: [], value });
const variable = (value: string): Filter => ({ ...call('#variable'), value });
const bind = (value: string, source: Filter, body: Filter): Filter => ({ ...call('#as', source, body), value });
const SAME = call('.');
const NAME = /[A-Za-z_]\w*/y;
const VARIABLE = /\$\w+/y;

/** Operators, from those that bind least; the first two end a value in an object. */
const LEVELS = [
  /\|(?!=)/y,
  /,/y,
  /\/\/(?!=)/y,
  /(\/\/|[-+*/|])?=(?!=)/y,
  /or\b/y,
  /and\b/y,
  /[=!]=|[<>]=?/y,
  /[-+](?!=)/y,
  /[*%](?!=)|\/(?![/=])/y,
];

/** Reads a program of jq; `label` and modules are not known. */
export function parseFilter(text: string): Filter {
  const reader = new Reader(text.trim() || '.');
  const filter = reader.expression();
  reader.need(/$/y);
  return filter;
}

class Reader {
  private at = 0;

  constructor(private readonly text: string) {}

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  private take(pattern: RegExp): string | undefined {
    this.match(/(\s|#.*)*/y);
    return this.match(pattern);
  }

  need(pattern: RegExp): string {
    return (
      this.take(pattern) ??
      fail(`syntax error, unexpected ${this.text[this.at] ? `'${this.text[this.at]}'` : 'end of file'}`)
    );
  }

  private until(end: RegExp): Filter {
    const filter = this.expression();
    this.need(end);
    return filter;
  }

  expression(level = 0): Filter {
    const pattern = LEVELS[level];
    if (pattern === undefined) return this.binding();
    let left = this.expression(level + 1);
    for (let sign = this.take(pattern); sign; sign = this.take(pattern))
      left = call(sign, left, this.expression(level + 1));
    return left;
  }

  private binding(): Filter {
    if (this.take(/def\b/y)) return this.definition();
    const source = this.postfix();
    if (!this.take(/as\b/y)) return source;
    const around = this.pattern(source);
    this.need(/\|/y);
    return around(this.expression());
  }

  /** `$a`, `[$a, $b]` or `{key: $a, $b}`; what comes back gives a filter these variables. */
  private pattern(source: Filter): (body: Filter) => Filter {
    const opening = this.take(/[[{]/y);
    const name = opening ? `#${this.at}` : this.need(VARIABLE);
    const parts: ((body: Filter) => Filter)[] = [];
    if (opening)
      do {
        const key =
          opening === '[' ? parts.length : (this.take(/\w+\s*:/y) ?? this.text.slice(this.at)).match(/\w+/)?.[0];
        parts.push(this.pattern(call('#index', variable(name), literal(key))));
      } while (this.need(/[,\]}]/y) === ',');
    return (body) =>
      bind(
        name,
        source,
        parts.reduceRight((inner, around) => around(inner), body),
      );
  }

  private definition(): Filter {
    const [name = '', ...parameters] = this.need(/\w+\s*(\([\s\w$;]+\)\s*)?:/y).match(/[\w$]+/g) ?? [];
    const body = parameters.reduceRight(
      (inner, one) => (one[0] === '$' ? bind(one, call(one.slice(1)), inner) : inner),
      this.until(/;/y),
    );
    const value = [`${name}/${parameters.length}`, ...parameters.map((one) => `${one.replace('$', '')}/0`)];
    return { ...call('#def', body, this.expression()), value };
  }

  private postfix(): Filter {
    for (let filter = this.term(); ; ) {
      if (this.take(/\.(?=[A-Za-z_])/y)) filter = call('#index', filter, literal(this.need(NAME)));
      else if (this.take(/\."/y)) filter = call('#index', filter, this.string());
      else if (this.take(/\.?\[/y)) filter = this.bracket(filter);
      else if (this.take(/\?/y)) filter = this.optional(filter);
      else return filter;
    }
  }

  /** After a path, `?` is about its last step alone. */
  private optional(filter: Filter): Filter {
    const [of = SAME, ...keys] = filter.args;
    const isStep = filter.name === '#each' || (filter.name === '#index' && keys[0]?.name === '#literal');
    return isStep ? call('|', of, call('#try', call(filter.name, SAME, ...keys))) : call('#try', filter);
  }

  private bracket(of: Filter): Filter {
    if (this.take(/]/y)) return call('#each', of);
    const from = this.take(/(?=:)/y) === undefined ? this.expression() : literal(0);
    if (this.need(/[\]:]/y) === ']') return call('#index', of, from);
    return call('#slice', of, from, this.take(/]/y) ? literal(null) : this.until(/]/y));
  }

  private term(): Filter {
    const plain = this.take(/(0|[1-9]\d*)(\.\d+)?(e[-+]?\d+)?|(true|false|null)\b/y);
    if (plain) return literal(JSON.parse(plain));
    if (this.take(/\.\./y)) return call('recurse');
    if (this.take(/(?=\.[A-Za-z_"])|\./y) !== undefined) return SAME;
    if (this.take(/"/y)) return this.string();
    if (this.take(/-/y)) return call('-', literal(0), this.postfix());
    if (this.take(/\(/y)) return call('|', this.until(/\)/y), SAME);
    if (this.take(/\[/y)) return this.take(/]/y) ? literal([]) : call('#list', this.until(/]/y));
    if (this.take(/\{/y)) return this.object();
    if (this.take(/if\b/y)) return this.choice();
    const fold = this.take(/(reduce|foreach)\b/y);
    if (fold) return this.fold(fold);
    if (this.take(/try\b/y)) return call('#try', this.postfix(), ...(this.take(/catch\b/y) ? [this.postfix()] : []));
    const name = this.need(/[$@]?\w+/y);
    if (name.startsWith('$')) return variable(name);
    if (name.startsWith('@') && this.take(/"/y)) return this.string(call(name));
    const args: Filter[] = [];
    if (this.take(/\(/y))
      do args.push(this.expression());
      while (this.need(/[;)]/y) === ';');
    return call(name, ...args);
  }

  private choice(): Filter {
    const test = this.until(/then\b/y);
    const then = this.expression();
    const word = this.need(/(elif|else|end)\b/y);
    return call('#if', test, then, word === 'elif' ? this.choice() : word === 'else' ? this.until(/end\b/y) : SAME);
  }

  private fold(name: string): Filter {
    const source = this.postfix();
    const [, around] = [this.need(/as\b/y), this.pattern(variable('#item')), this.need(/\(/y)];
    const start = this.until(/;/y);
    const step = this.expression();
    const shown = this.need(/[;)]/y) === ';' ? this.until(/\)/y) : SAME;
    return { ...call(`#${name}`, source, start, around(step), around(shown)), value: '#item' };
  }

  private string(format = SAME): Filter {
    const parts: Filter[] = [];
    for (;;) {
      const read = parseJson(`"${this.match(/([^"\\]|\\[^(])*/y)?.replaceAll('\n', '\\n')}"`);
      const text = literal('value' in read ? read.value : fail('Invalid escape'));
      if (this.need(/"|\\\(/y) === '"') return parts.length === 0 ? text : call('#string', ...parts, text);
      parts.push(text, call('|', this.until(/\)/y), format));
    }
  }

  private object(): Filter {
    const parts: Filter[] = [];
    while (!this.take(/\}/y)) {
      const name = this.take(NAME);
      const key = name ? literal(name) : this.term();
      if (key.name === '#variable') parts.push(literal(String(key.value).slice(1)), key);
      else parts.push(key, this.take(/:/y) ? this.member() : call('#index', SAME, key));
      this.need(/,|(?=\})/y);
    }
    return call('#object', ...parts);
  }

  private member(): Filter {
    const value = this.expression(2);
    return this.take(/\|/y) ? call('|', value, this.member()) : value;
  }
}
