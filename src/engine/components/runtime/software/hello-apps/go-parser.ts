/** The Go of a hello app. It checks no types, so it says nothing about whether a program compiles. */
import { constant, isName, Parser, type Suffix, type Token, tokensOf, unescaped, withSuffixes } from './parser.ts';
import {
  asKnownText,
  called,
  type Expression,
  inOrder,
  memberOf,
  operate,
  type Scope,
  type Statement,
  Thing,
  unread,
  type Value,
} from './reading.ts';

const TOKEN =
  /\/\/.*|\/\*[\s\S]*?\*\/|`[^`]*`|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\w+|[:=!<>+]=|&&|\|\||<<|\+\+|--|\n|\S/g;
const ENDS_STATEMENT = /^([\w"'`)\]}]|\+\+|--)/;

function goTokens(source: string): Token[] {
  const tokens: Token[] = [];
  for (const token of tokensOf(`${source}\n`, TOKEN)) {
    if (token.text !== '\n' && !/^\/[/*]/.test(token.text)) tokens.push(token);
    else if (token.text === '\n' && ENDS_STATEMENT.test(tokens.at(-1)?.text ?? ''))
      tokens.push({ ...token, text: ';' });
  }
  return tokens;
}

/** A file's declarations. Those of imports, types and functions come before the variables of any file. */
export interface GoFile {
  readonly definitions: Statement;
  readonly variables: Statement;
}

const ZERO: Readonly<Record<string, Value>> = { string: '', int: 0, bool: false, error: null };
const isTrue = (value: Value): boolean => (typeof value === 'boolean' ? value : unread());

export class GoParser extends Parser {
  protected readonly levels = [['||'], ['&&'], ['==', '!=', '<', '>', '<=', '>='], ['+', '-'], ['*', '<<']];
  /** Between `if` and its block, a brace begins no literal. */
  private isInHeader = false;

  constructor(
    file: string,
    source: string,
    private readonly packageAt: (path: string) => Value,
  ) {
    super(file, source, goTokens(source));
  }

  read(): GoFile {
    const definitions: Statement[] = [];
    const variables: Statement[] = [];
    while (this.peek() !== '') (/^(var|const)$/.test(this.peek()) ? variables : definitions).push(this.statement());
    return { definitions: inOrder(definitions), variables: inOrder(variables) };
  }

  protected skipStatement(): void {
    const hasBlock = /^(if|for|switch)$/.test(this.peek());
    let depth = 0;
    let last = '';
    do {
      last = this.peek(-1);
      const text = this.take();
      depth += Number(/^[([{]$/.test(text)) - Number(/^[)\]}]$/.test(text));
      if (depth <= 0 && text === ';' && (!hasBlock || last === '}')) return;
    } while (this.peek() !== '' && !(depth <= 0 && this.peek() === '}'));
  }

  protected plainStatement(): Statement {
    this.isInHeader = false;
    const statement = this.byKeyword() ?? this.simple();
    if (this.peek() !== '}') this.expect(';');
    return statement;
  }

  private byKeyword(): Statement | undefined {
    if (this.accept('package')) return this.name() ? () => undefined : unread();
    if (this.accept('import')) return this.group(() => this.imported());
    if (this.accept('var') || this.accept('const')) return this.group(() => this.declared());
    if (this.accept('type')) return this.struct();
    if (this.accept('if')) return this.conditional();
    if (this.accept('switch')) return this.cases();
    if (this.accept('return')) {
      const result = /^[;}]$/.test(this.peek()) ? constant(null) : this.values();
      return (scope) => ({ returned: result(scope) });
    }
    if (this.peek() !== 'func') return undefined;
    this.take();
    return this.defining(this.name(), this.function());
  }

  private defining(name: string, value: Expression): Statement {
    return (scope) => void scope.names.set(name, value(scope));
  }

  private group(one: () => Statement): Statement {
    if (!this.accept('(')) return one();
    const all: Statement[] = [];
    while (!this.accept(')')) if (!this.accept(';')) all.push(one());
    return inOrder(all);
  }

  private imported(): Statement {
    const { line } = this.tokens[this.at] ?? unread();
    const name = isName(this.peek()) ? this.take() : undefined;
    const path = this.take().slice(1, -1);
    // A package without a name is imported for what it does at its start.
    if (name === '_') return this.located(line, unread);
    return this.defining(name ?? path.replace(/.*\//, ''), () => this.packageAt(path));
  }

  private declared(): Statement {
    const names = this.targets('=') ?? [this.name()];
    const type = this.typeUntil('=', ';', ')');
    if (this.accept('=')) return this.assigning(names, this.values(), true);
    return Object.hasOwn(ZERO, type) ? this.assigning(names, constant(ZERO[type] as Value), true) : unread();
  }

  /** The words of a type, up to one of these signs. */
  private typeUntil(...ends: string[]): string {
    let type = '';
    while (!ends.includes(this.peek()) || /interface\{?$/.test(type)) {
      if (/^(func|struct)$/.test(this.peek())) unread();
      type += this.take();
    }
    return type;
  }

  /** A struct is a function from the values of its fields to the map that JSON makes of them. */
  private struct(): Statement {
    const name = this.name();
    for (const text of ['struct', '{']) this.expect(text);
    const fields: [name: string, type: string, key: string][] = [];
    while (!this.accept('}')) {
      const field = this.name();
      const [type = '', tag] = this.typeUntil(';', '}').split('`');
      const key = tag === undefined ? field : /^json:"(\w+)"$/.exec(tag)?.[1];
      fields.push([field, type, /^[A-Z]/.test(field) && key ? key : unread()]);
      this.accept(';');
    }
    const make: Value = (args, named) => {
      const values = fields.map(([field, type], at): Value => named[field] ?? args[at] ?? ZERO[type] ?? unread());
      const members = Object.fromEntries(fields.map(([field], at) => [field, values[at] as Value]));
      return new Thing('struct', {
        ...members,
        '%json': new Map(fields.map(([, , key], at) => [key, values[at] as Value])),
      });
    };
    return this.defining(name, constant(make));
  }

  private function(): Expression {
    this.expect('(');
    const parameters = this.listUntil(')', () => {
      const name = this.name();
      return this.typeUntil(',', ')').startsWith('...') ? unread() : name;
    });
    this.typeUntil('{');
    const body = this.block();
    return (outer) => (args) => {
      const scope = outer.inner();
      for (const [at, name] of parameters.entries()) scope.names.set(name, args[at] ?? null);
      return scope.reading.call(() => body(scope)?.returned ?? null);
    };
  }

  private block(): Statement {
    this.expect('{');
    const body = this.statementsUntil('}');
    this.expect('}');
    return body;
  }

  private statementsUntil(...ends: string[]): Statement {
    const statements: Statement[] = [];
    while (!ends.includes(this.peek())) statements.push(this.statement());
    return (scope) => inOrder(statements)(scope.inner());
  }

  private conditional(): Statement {
    this.isInHeader = true;
    const names = this.targets(':=', '=');
    const first = names && this.assignment(names);
    if (first) this.expect(';');
    const test = this.binary();
    const yes = this.block();
    const no = this.accept('else')
      ? this.nested(() => (this.accept('if') ? this.conditional() : this.block()))
      : undefined;
    return (outer) => {
      const scope = outer.inner();
      first?.(scope);
      return isTrue(test(scope)) ? yes(scope) : no?.(scope);
    };
  }

  private cases(): Statement {
    this.isInHeader = true;
    const subject = this.peek() === '{' ? constant(true) : this.binary();
    this.expect('{');
    const cases: [Expression[], Statement][] = [];
    while (!this.accept('}')) {
      if (!this.accept('default')) this.expect('case');
      cases.push([this.listUntil(':', () => this.binary()), this.statementsUntil('case', 'default', '}')]);
    }
    return (scope) => {
      const value = subject(scope);
      const found = cases.find(([tests]) => tests.some((test) => scope.reading.areEqual(value, test(scope))));
      return (found ?? cases.find(([tests]) => tests.length === 0))?.[1](scope);
    };
  }

  private simple(): Statement {
    const names = this.targets(':=', '=', '+=');
    if (names) return this.assignment(names);
    const expression = this.binary();
    return (scope) => void expression(scope);
  }

  private assignment(names: readonly string[]): Statement {
    const sign = this.take();
    const value = this.values();
    const added: Expression = (scope) => operate('+', scope.get(names[0] as string), value(scope), scope.reading);
    return this.assigning(names, sign === '+=' ? added : value, sign === ':=');
  }

  private assigning(names: readonly string[], value: Expression, declares: boolean): Statement {
    return (scope) => {
      const result = value(scope);
      const values = names.length === 1 ? [result] : Array.isArray(result) ? result : unread();
      for (const [at, name] of names.entries())
        if (declares || name === '_') scope.names.set(name, values[at] ?? null);
        else scope.assign(name, values[at] ?? null);
      return undefined;
    };
  }

  /** Several values are a list. */
  private values(): Expression {
    const all = [this.binary()];
    while (this.accept(',')) all.push(this.binary());
    return all.length === 1 ? (all[0] as Expression) : (scope) => all.map((one) => one(scope));
  }

  protected operate(sign: string, left: Value, right: () => Value, { reading }: Scope): Value {
    if (sign === '&&') return isTrue(left) && right();
    return sign === '||' ? isTrue(left) || right() : operate(sign, left, right(), reading);
  }

  protected operand(): Expression {
    if (this.accept('!')) {
      const operand = this.nested(() => this.operand());
      return (scope) => !isTrue(operand(scope));
    }
    // Only the address of a literal, because a variable could change through its address.
    if (this.accept('&') && this.peek(this.peek(1) === '.' ? 3 : 1) !== '{') unread();
    const first = this.primary();
    const suffixes: Suffix[] = [];
    for (let suffix = this.suffix(); suffix; suffix = this.suffix()) suffixes.push(suffix);
    return withSuffixes(first, suffixes);
  }

  private primary(): Expression {
    const text = this.take();
    if (/^(0|[1-9]\d*)$/.test(text)) return constant(Number(text));
    if (/^["`]./s.test(text)) return constant(text.startsWith('`') ? text.slice(1, -1) : unescaped(text.slice(1, -1)));
    if (text === 'func') return this.function();
    if (text === '(') return this.listUntil(')', () => this.binary())[0] ?? unread();
    if (text === 'map') return this.map();
    // Bytes are a text here.
    if (text === '[' && this.accept(']') && this.accept('byte') && this.peek() === '(')
      return (scope) => scope.get('string');
    return isName(text) ? (scope) => scope.get(text) : unread();
  }

  private map(): Expression {
    this.typeUntil('{');
    this.expect('{');
    const entries = this.listUntil('}', () => {
      const key = this.binary();
      this.expect(':');
      return [key, this.binary()] as const;
    });
    return (scope) => new Map(entries.map(([key, value]) => [asKnownText(key(scope)), value(scope)]));
  }

  private suffix(): Suffix | undefined {
    if (this.accept('.')) {
      const name = this.name();
      return (value) => memberOf(value, name);
    }
    const end = this.accept('(') ? ')' : !this.isInHeader && this.accept('{') ? '}' : undefined;
    if (end === undefined) return undefined;
    const items = this.listUntil(end, () => {
      const field = this.peek(1) === ':' ? this.name() : undefined;
      this.accept(':');
      return { field, value: this.binary() };
    });
    return (callee, scope) => {
      const args = items.flatMap(({ field, value }) => (field ? [] : [value(scope)]));
      const named = items.flatMap(({ field, value }) => (field ? [[field, value(scope)]] : []));
      return called(callee, args, Object.fromEntries(named));
    };
  }
}
