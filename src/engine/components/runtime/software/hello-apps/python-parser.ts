/** The Python of a hello app. */
import { constant, isName, Parser, type Suffix, type Token, tokensOf, unescaped, withSuffixes } from './parser.ts';
import { attributeOf, isTruthy, itemOf, NOT_NONE, operateInPython, str } from './python-values.ts';
import {
  asKnownText,
  called,
  type Expression,
  inOrder,
  limited,
  memberOf,
  Raised,
  type Scope,
  type Statement,
  Thing,
  unread,
  type Value,
} from './reading.ts';

const TOKEN =
  /#.*|\\\n|[bfru]{0,2}(?:"""[\s\S]*?"""|'''[\s\S]*?'''|"(?:\\[\s\S]|[^"\\\n])*"|'(?:\\[\s\S]|[^'\\\n])*')|\w+|[=!<>+]=|->|\n|\S/gi;
const STRING = /^([bfru]*)("""|'''|"|')(.*)\2$/is;

function pythonTokens(source: string): Token[] {
  const tokens: Token[] = [];
  let brackets = 0;
  for (const token of tokensOf(`${source}\n`, TOKEN)) {
    const { text } = token;
    brackets += Number(/^[([{]$/.test(text)) - Number(/^[)\]}]$/.test(text));
    if (text !== '\n' && text !== '\\\n' && !text.startsWith('#')) tokens.push(token);
    else if (text === '\n' && brackets <= 0 && (tokens.at(-1)?.text ?? ';') !== ';')
      tokens.push({ ...token, text: ';' });
  }
  return tokens;
}

export class PythonParser extends Parser {
  protected readonly levels = [['or'], ['and'], ['==', '!=', '<', '>', '<=', '>=', 'is', 'in'], ['+', '-'], ['*', '%']];

  constructor(
    file: string,
    source: string,
    private readonly moduleNamed: (name: string) => Thing,
  ) {
    super(file, source, pythonTokens(source));
  }

  read(): Statement {
    return this.statementsAt(0);
  }

  private get column(): number {
    return this.tokens[this.at]?.column ?? -1;
  }

  private statementsAt(column: number): Statement {
    const statements: Statement[] = [];
    while (this.column >= column) statements.push(this.statement());
    return inOrder(statements);
  }

  protected skipStatement(): void {
    const { column } = this;
    do while (this.peek() !== '' && this.take() !== ';');
    while (this.column > column);
  }

  /** What follows the colon of a statement that begins in this column. */
  private block(column: number): Statement {
    this.expect(':');
    if (!this.accept(';')) return this.statement();
    return this.column > column ? this.statementsAt(this.column) : unread();
  }

  private continues(column: number, keyword: string): boolean {
    return this.column === column && this.accept(keyword);
  }

  protected plainStatement(): Statement {
    const { column } = this;
    if (this.accept('if')) return this.conditional(column);
    if (this.accept('try')) return this.attempt(column);
    if (this.accept('class')) return this.class(column);
    if (this.peek() === '@' || this.peek() === 'def') return this.function(column);
    if (this.accept('with')) {
      const value = this.expression();
      this.expect('as');
      return inOrder([this.assigning([this.name()], value), this.block(column)]);
    }
    const statement = this.simple();
    this.expect(';');
    return statement;
  }

  private conditional(column: number): Statement {
    const test = this.expression();
    const yes = this.block(column);
    let no: Statement | undefined;
    if (this.continues(column, 'elif')) no = this.nested(() => this.conditional(column));
    else if (this.continues(column, 'else')) no = this.block(column);
    return (scope) => (isTruthy(test(scope)) ? yes(scope) : no?.(scope));
  }

  /** Only what happens without an exception is followed. */
  private attempt(column: number): Statement {
    const blocks = [this.block(column)];
    while (this.column === column && this.peek() === 'except') this.skipStatement();
    for (const keyword of ['else', 'finally']) if (this.continues(column, keyword)) blocks.push(this.block(column));
    return (scope) => {
      try {
        return inOrder(blocks)(scope);
      } catch (error) {
        if (error instanceof Raised) unread();
        throw error;
      }
    };
  }

  private class(column: number): Statement {
    const name = this.name();
    this.expect('(');
    const [base = unread()] = this.listUntil(')', () => this.expression());
    const body = this.block(column);
    return this.assigning([name], (outer) => {
      const scope = outer.inner();
      body(scope);
      return called(memberOf(base(outer), '%subclass'), [], Object.fromEntries(scope.names));
    });
  }

  private function(column: number): Statement {
    const decorators: Expression[] = [];
    while (this.accept('@')) {
      decorators.push(this.expression());
      this.expect(';');
    }
    const { line } = this.tokens[this.at] ?? unread();
    const lacksArgument: Expression = (scope) => this.located(line, unread)(scope)?.returned ?? null;
    this.expect('def');
    const name = this.name();
    this.expect('(');
    const parameters = this.listUntil(')', () => {
      const isRest = this.accept('*');
      const parameter = this.name();
      if (this.accept(':')) this.expression();
      return { parameter, usual: !isRest && this.accept('=') ? this.expression() : lacksArgument };
    });
    if (this.accept('->')) this.expression();
    const body = this.block(column);
    return this.assigning([name], (outer) => {
      const plain: Value = (args, named) => {
        const scope = outer.inner();
        for (const [at, { parameter, usual }] of parameters.entries()) {
          const given = at < args.length ? args[at] : Object.hasOwn(named, parameter) ? named[parameter] : usual(outer);
          scope.names.set(parameter, given as Value);
        }
        return scope.reading.call(() => body(scope)?.returned ?? null);
      };
      return decorators.reduceRight<Value>((value, decorator) => called(decorator(outer), [value]), plain);
    });
  }

  private simple(): Statement {
    if (this.accept('pass')) return () => undefined;
    if (this.peek() === 'import' || this.peek() === 'from') return this.imports();
    if (this.accept('return')) {
      const result = this.peek() === ';' ? constant(null) : this.values();
      return (scope) => ({ returned: result(scope) });
    }
    const names = this.targets('=', '+=');
    if (names === undefined) {
      const expression = this.expression();
      return (scope) => void expression(scope);
    }
    const adds = this.take() === '+=';
    const value = this.values();
    const [name = ''] = names;
    const added: Expression = (scope) =>
      operateInPython('+', scope.names.get(name) ?? unread(), value(scope), scope.reading);
    return this.assigning(names, adds ? added : value);
  }

  private imports(): Statement {
    const from = this.accept('from') ? this.dottedName() : undefined;
    this.expect('import');
    const isInBrackets = this.accept('(');
    const statements = this.listUntil(isInBrackets ? ')' : ';', () => {
      const name = this.dottedName();
      const alias = this.accept('as') ? this.name() : undefined;
      const [top = ''] = name.split('.');
      return this.assigning([alias ?? top], () => {
        const { members } = this.moduleNamed(from ?? name);
        if (from === undefined) return this.moduleNamed(alias ? name : top);
        return Object.hasOwn(members, name) ? (members[name] as Value) : new Thing('unknown');
      });
    });
    if (!isInBrackets) this.at--;
    return inOrder(statements);
  }

  private dottedName(): string {
    let name = this.name();
    while (this.accept('.')) name += `.${this.name()}`;
    return name;
  }

  private assigning(names: readonly string[], value: Expression): Statement {
    return (scope) => {
      const result = value(scope);
      const values =
        names.length === 1 ? [result] : Array.isArray(result) && result.length === names.length ? result : unread();
      for (const [at, name] of names.entries()) scope.names.set(name, values[at]);
      return undefined;
    };
  }

  private values(): Expression {
    const all = [this.expression()];
    while (this.accept(',')) all.push(this.expression());
    return all.length === 1 ? (all[0] as Expression) : (scope) => all.map((one) => one(scope));
  }

  private expression(): Expression {
    const value = this.binary();
    if (!this.accept('if')) return value;
    const test = this.binary();
    this.expect('else');
    const other = this.nested(() => this.expression());
    return (scope) => (isTruthy(test(scope)) ? value(scope) : other(scope));
  }

  protected operate(sign: string, left: Value, right: () => Value, { reading }: Scope): Value {
    if (sign === 'and' || sign === 'or') return isTruthy(left) === (sign === 'or') ? left : right();
    return operateInPython(sign, left, right(), reading);
  }

  protected operand(): Expression {
    if (this.peek(-1) === 'is' && this.accept('not')) return this.accept('None') ? constant(NOT_NONE) : unread();
    if (this.accept('not')) {
      const operand = this.binary(2);
      return (scope) => !isTruthy(operand(scope));
    }
    const first = this.primary();
    const suffixes: Suffix[] = [];
    for (let suffix = this.suffix(); suffix; suffix = this.suffix()) suffixes.push(suffix);
    return withSuffixes(first, suffixes);
  }

  private primary(): Expression {
    if (STRING.test(this.peek())) {
      const parts: Expression[] = [];
      while (STRING.test(this.peek())) parts.push(...this.string(this.take()));
      return (scope) => limited(parts.map((part) => str(part(scope))).join(''));
    }
    const text = this.take();
    if (/^\d+$/.test(text)) return constant(Number(text));
    if (text === '(' || text === '[') {
      const items = this.listUntil(text === '(' ? ')' : ']', () => this.expression());
      const isGroup = text === '(' && items.length === 1 && this.peek(-2) !== ',';
      return isGroup ? (items[0] as Expression) : (scope) => items.map((item) => item(scope));
    }
    if (text !== '{') return isName(text) ? (scope) => scope.get(text) : unread();
    const entries = this.listUntil('}', () => {
      const key = this.expression();
      this.expect(':');
      return [key, this.expression()] as const;
    });
    return (scope) => new Map(entries.map(([key, value]) => [asKnownText(key(scope)), value(scope)]));
  }

  /** Bytes are a text here. */
  private string(token: string): Expression[] {
    const [, prefix = '', , content = ''] = STRING.exec(token) ?? [];
    const literal = (text: string): Expression => constant(/r/i.test(prefix) ? text : unescaped(text));
    if (!/f/i.test(prefix)) return [literal(content)];
    return content.split(/(\{\{|\}\}|\{[^{}]*\})/).map((piece, at) => {
      if (at % 2 === 0) return literal(piece);
      if (piece === '{{' || piece === '}}') return constant(piece.slice(1));
      const inner = new PythonParser(this.file, piece.slice(1, -1), this.moduleNamed);
      const expression = inner.expression();
      inner.expect(';');
      return expression;
    });
  }

  private suffix(): Suffix | undefined {
    if (this.accept('.')) {
      const name = this.name();
      return (value) => attributeOf(value, name);
    }
    if (this.accept('[')) {
      const key = this.expression();
      this.expect(']');
      return (value, scope) => itemOf(value, key(scope));
    }
    if (!this.accept('(')) return undefined;
    const items = this.listUntil(')', () => {
      const keyword = this.peek(1) === '=' ? this.name() : undefined;
      this.accept('=');
      return { keyword, value: this.expression() };
    });
    return (callee, scope) => {
      const args = items.flatMap(({ keyword, value }) => (keyword ? [] : [value(scope)]));
      const named = items.flatMap(({ keyword, value }) => (keyword ? [[keyword, value(scope)]] : []));
      return called(callee, args, Object.fromEntries(named));
    };
  }
}
