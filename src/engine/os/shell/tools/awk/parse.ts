import { Failure } from '../../failure.ts';
import { unescaped } from '../format.ts';

/** A statement or an expression: what it is, its parts, and the name or the text that it has. */
export interface Node {
  readonly is: string;
  readonly of: readonly Node[];
  readonly text: string;
}

export interface Rule {
  /** None, a condition, or the two of a range; `BEGIN` and `END` stand here as names. */
  readonly when: readonly Node[];
  readonly action: Node;
}

const node = (is: string, of: readonly Node[] = [], text = ''): Node => ({ is, of, text });
const NOTHING = node('block');
const TRUE = node('number', [], '1');
const TOKEN = /^(?:"(?:\\.|[^"\\])*"|\d*\.?\d+(?:e[-+]?\d+)?|\w+|&&|\|\||\+\+|--|!~|[-+*/%^<>=!]=|.)/s;
const REGEX = /^\/(?:\\.|[^/\\\n])+\//;
const LEVELS = ['||', '&&', 'in', '~ !~', '< <= > >= == !=', 'concat', '+ -', '* / %'].map((all) => all.split(' '));
const FUNCTIONS =
  /^(length|substr|index|split|g?sub|match|sprintf|to(low|upp)er|int|sqrt|exp|log|sin|cos|s?rand|fflush)$/;
const TOKENS_MAX = 1_000;

function tokensOf(source: string): string[] {
  const tokens: string[] = [];
  for (let rest = source; rest !== ''; ) {
    const blank = /^([ \t\r]+|\\\n|#.*)/.exec(rest)?.[0];
    const divides = /[\w")\]]$/.test(tokens.at(-1) ?? '');
    const token = blank ?? (divides ? undefined : REGEX.exec(rest)?.[0]) ?? (TOKEN.exec(rest)?.[0] as string);
    const goesOn = token === '\n' && /^(,|&&|\|\|)$/.test(tokens.at(-1) ?? '');
    if (!blank && !goesOn) tokens.push(token === '\n' ? ';' : token);
    rest = rest.slice(token.length);
  }
  const absent = tokens.find((token) => /^(function|getline|system|do)$/.test(token));
  if (absent) throw new Failure(`${absent} is not part of this simulated awk`);
  if (tokens.length > TOKENS_MAX) throw new Failure('the program is too long for this simulated awk');
  return tokens;
}

/** Reads a program of awk. */
export const parseAwk = (source: string): Rule[] => new Parser(tokensOf(source)).rules();

class Parser {
  constructor(private readonly tokens: string[]) {}

  rules(): Rule[] {
    const rules: Rule[] = [];
    for (this.skipEnds(); this.next !== ''; this.skipEnds()) {
      const when = this.next === '{' ? [] : this.list();
      rules.push({ when, action: this.next === '{' ? this.statement() : node('print') });
    }
    return rules;
  }

  private get next(): string {
    return this.tokens[0] ?? '';
  }

  private take(...wanted: string[]): string | undefined {
    return wanted.includes(this.next) ? this.tokens.shift() : undefined;
  }

  /** What was read, which has to be followed by this token. */
  private before<T>(token: string, read: T): T {
    if (!this.take(token)) this.unexpected();
    return read;
  }

  private unexpected(): never {
    throw new Failure(`cmd. line:1: Unexpected ${this.next === '' ? 'end of string' : 'token'}`);
  }

  private skipEnds(): void {
    while (this.next === ';') this.tokens.shift();
  }

  private statement(): Node {
    this.skipEnds();
    const word = this.take(...'{ if while for print printf exit delete next break continue'.split(' '));
    if (word === undefined) return this.expression();
    if (word === '{') {
      const all: Node[] = [];
      for (this.skipEnds(); !this.take('}'); this.skipEnds()) all.push(this.statement());
      return node('block', all);
    }
    if (word === 'for') return this.loop();
    if (word === 'while') return node('for', [NOTHING, this.primary(), NOTHING, this.statement()]);
    if (word === 'if') {
      const parts = [this.primary(), this.statement()];
      this.skipEnds();
      return node('if', [...parts, this.take('else') ? this.statement() : NOTHING]);
    }
    const given = this.next === ';' || this.next === '}' ? [] : this.list();
    if (given.at(-1)?.is === '>') throw new Failure('output to a file is not part of this simulated awk');
    return node(word, given.length === 1 && given[0]?.is === 'group' ? given[0].of : given);
  }

  private loop(): Node {
    const part = (end: string): Node => this.before(end, this.next === end ? TRUE : this.expression());
    if (!this.take('(')) this.unexpected();
    if (this.tokens[1] === 'in') return node('each', [...part(')').of.slice(0, 2), this.statement()]);
    return node('for', [part(';'), part(';'), part(')'), this.statement()]);
  }

  private list(): Node[] {
    const all = [this.expression()];
    while (this.take(',')) all.push(this.expression());
    return all;
  }

  private expression(): Node {
    const left = this.binary(0);
    if (this.take('?')) return node('?', [left, this.before(':', this.expression()), this.expression()]);
    const sign = this.take('=', '+=', '-=', '*=', '/=', '%=', '^=');
    if (sign === undefined) return left;
    const right = this.expression();
    return node('=', [left, sign === '=' ? right : node(sign.slice(0, 1), [left, right])]);
  }

  private binary(level: number): Node {
    const signs = LEVELS[level];
    if (signs === undefined) return this.unary();
    const isJoined = (): boolean => signs[0] === 'concat' && /^(?!(in|else)$)[\w"$(]/.test(this.next);
    for (let left = this.binary(level + 1); ; ) {
      const sign = isJoined() ? 'concat' : this.take(...signs);
      if (sign === undefined) return left;
      left = node(sign, [left, this.binary(level + 1)]);
    }
  }

  private unary(): Node {
    const counted = (what: Node, sign: string): Node => node('=', [what, node(sign.slice(1), [what, TRUE])]);
    const sign = this.take('!', '-', '+', '++', '--');
    if (sign === '!') return node('!', [this.unary()]);
    if (sign?.length === 2) return counted(this.primary(), sign);
    if (sign) return node(sign, [node('number', [], '0'), this.unary()]);
    const value = this.primary();
    const after = this.take('++', '--', '^');
    if (after === '^') return node('^', [value, this.unary()]);
    return after ? node(after === '++' ? '-' : '+', [counted(value, after), TRUE]) : value;
  }

  private primary(): Node {
    if (this.take('$')) return node('field', [this.primary()]);
    if (this.take('(')) return node('group', this.before(')', this.list()));
    if (!/^(\w|[."].|\/..)/s.test(this.next)) this.unexpected();
    const token = this.tokens.shift() as string;
    if (token.startsWith('"')) return node('text', [], unescaped(token.slice(1, -1)).replaceAll('\\"', '"'));
    if (token.startsWith('/')) return node('regex', [], token.slice(1, -1));
    if (/^[\d.]/.test(token)) return node('number', [], token);
    if (FUNCTIONS.test(token))
      return node('call', this.take('(') && !this.take(')') ? this.before(')', this.list()) : [], token);
    return this.take('[') ? node('item', this.before(']', this.list()), token) : node('name', [], token);
  }
}
