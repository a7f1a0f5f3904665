import { spendOnParsing } from '../../../model/work.ts';
import { quote } from './format.ts';
import { lex, ParseError, type Source, type Token } from './lex.ts';
import type { Block, Command, Node, Pipe, Template, Term } from './tree.ts';

/** Templates by name. */
export type Templates = Map<string, Template>;

/**
 * Parses a text into `templates`: itself under its own name, and each of its `define`s. A later definition replaces an
 * earlier one unless it is empty. Source: text/template/parse/parse.go of Go
 */
export function parseInto(templates: Templates, source: Source, isFunction: (name: string) => boolean): void {
  spendOnParsing(source.text, /\{\{|\}\}|[.(|]|\S /g);
  for (const template of new Parser(source, isFunction).all())
    if (!templates.has(template.name) || !isEmpty(template)) templates.set(template.name, template);
}

const isEmpty = ({ nodes }: Template): boolean =>
  nodes.every((node) => node.type === 'text' && node.text.trim() === '');

const MAX_NESTING = 100;
const KEYWORDS = new Set('block break continue define else end if range template with'.split(' '));
const CONSTANTS = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['nil', undefined],
]);

class Parser {
  private readonly tokens: readonly Token[];
  private readonly defined: Templates = new Map();
  private index = 0;
  private variables = ['$'];
  private ranges = 0;
  private nesting = 0;

  constructor(
    private readonly source: Source,
    private readonly isFunction: (name: string) => boolean,
  ) {
    this.tokens = lex(source);
  }

  all(): Template[] {
    const { source } = this;
    const nodes = this.list();
    if (this.peek().type !== 'end') this.fail(`unexpected {{${this.peek().text}}}`);
    return [{ name: source.name, source, nodes }, ...this.defined.values()];
  }

  private peek(ahead = 0): Token {
    return this.tokens[this.index + ahead] ?? (this.tokens.at(-1) as Token);
  }

  private take(text: string): boolean {
    const isThere = this.peek().text === text && this.peek().type !== 'text';
    if (isThere) this.index++;
    return isThere;
  }

  private fail(reason: string): never {
    throw new ParseError(this.source, this.peek().at, reason);
  }

  private unexpected(context: string): never {
    const { text, type } = this.peek();
    this.fail(`unexpected ${type === 'word' && KEYWORDS.has(text) ? `<${text}>` : quote(text)} in ${context}`);
  }

  private close(context: string): void {
    if (this.peek().text === ')') this.fail('unexpected right paren');
    if (!this.take('}}')) this.unexpected(context);
  }

  private nested<Result>(parse: () => Result): Result {
    if (++this.nesting > MAX_NESTING) this.fail(`actions are nested more than ${MAX_NESTING} deep`);
    const result = parse();
    this.nesting--;
    return result;
  }

  /** Stops before the word `end` or `else`, or at the end of the text. */
  private list(): Node[] {
    const nodes: Node[] = [];
    while (this.peek().type !== 'end') {
      const { type, text } = this.tokens[this.index++] as Token;
      if (type === 'text') nodes.push({ type, text });
      else if (this.peek().text === 'end' || this.peek().text === 'else') break;
      else if (this.nesting === 0 && this.take('define')) this.definition(this.name('define clause'), 'define clause');
      else nodes.push(this.nested(() => this.action()));
    }
    return nodes;
  }

  private end(): void {
    if (!this.take('end')) this.fail(this.peek().type === 'end' ? 'unexpected EOF' : 'expected end; found {{else}}');
    this.close('end');
  }

  private name(context: string): string {
    if (this.peek().type !== 'string') this.unexpected(context);
    return this.unquoted((this.tokens[this.index++] as Token).text);
  }

  private definition(name: string, context: string): void {
    this.close(context);
    const { variables, ranges, source } = this;
    [this.variables, this.ranges] = [['$'], 0];
    const template = { name, source, nodes: this.nested(() => this.list()) };
    this.end();
    [this.variables, this.ranges] = [variables, ranges];
    const before = this.defined.get(name);
    if (before === undefined || isEmpty(before)) this.defined.set(name, template);
    else if (!isEmpty(template)) this.fail(`template: multiple definition of template ${quote(name)}`);
  }

  private action(): Node {
    const { text: word } = this.peek();
    if (word === 'if' || word === 'with' || word === 'range') return this.block(word);
    if (word === 'break' || word === 'continue') {
      this.index++;
      if (this.ranges === 0) this.fail(`{{${word}}} outside {{range}}`);
      this.close(`{{${word}}}`);
      return { type: word };
    }
    if (this.take('template') || this.take('block')) {
      const { at } = this.peek();
      const context = `${word} clause`;
      const name = this.name(context);
      const pipe = word === 'template' && this.peek().type === 'close' ? undefined : this.pipe(context);
      if (word === 'block') this.definition(name, context);
      else this.close(context);
      return { type: 'template', at, name, ...(pipe && { pipe }) };
    }
    const pipe = this.pipe('command');
    this.close('command');
    return { type: 'print', pipe };
  }

  private block(type: Block['type']): Block {
    this.index++;
    const known = this.variables.length;
    const pipe = this.pipe(type);
    this.close(type);
    if (type === 'range') this.ranges++;
    const body = this.list();
    if (type === 'range') this.ranges--;
    let otherwise: Node[] = [];
    const hasElse = this.take('else');
    if (hasElse && type !== 'range' && this.peek().text === type) otherwise = [this.nested(() => this.block(type))];
    else {
      if (hasElse) {
        this.close('else');
        otherwise = this.list();
      }
      this.end();
    }
    this.variables.length = known;
    return { type, pipe, body, otherwise };
  }

  private pipe(context: string): Pipe {
    const count = this.peek().type !== 'variable' ? 0 : this.peek(1).text === ',' ? 2 : 1;
    if (count === 2 && context !== 'range') this.fail(`too many declarations in ${context}`);
    const operator = count === 0 ? '' : this.peek(2 * count - 1).text;
    const isAssigned = operator === ':=' || operator === '=';
    const variables = isAssigned ? [0, 2].slice(0, count).map((ahead) => this.peek(ahead).text) : [];
    this.index += 2 * variables.length;
    this.variables.push(...variables);
    const commands: Command[] = [];
    while (this.peek().type !== 'close' && this.peek().text !== ')') {
      commands.push(this.command(context));
      if (commands.length > 1 && commands.at(-1)?.terms[0].type === 'constant')
        this.fail(`non executable command in pipeline stage ${commands.length}`);
    }
    if (commands.length === 0) this.fail(`missing value for ${context}`);
    return { variables, isNew: operator === ':=', commands };
  }

  private command(context: string): Command {
    const { at } = this.peek();
    const terms: [Term, ...Term[]] = [this.operand(context)];
    while (!this.take('|') && this.peek().type !== 'close' && this.peek().text !== ')') {
      if (!this.peek().isSpaced) this.unexpected('operand');
      terms.push(this.operand('operand'));
    }
    return { type: 'command', at, terms };
  }

  private operand(context: string): Term {
    const term = this.term(context);
    const { at } = this.peek();
    const more: string[] = [];
    while (this.peek().type === 'field' && !this.peek().isSpaced) more.push((this.tokens[this.index++] as Token).text);
    if (more.length === 0) return term;
    if (term.type === 'constant' || term.text === '.') this.fail(`unexpected . after term ${quote(term.text)}`);
    const text = term.text && term.text + more.join('');
    const fields = more.map((field) => field.slice(1));
    if (term.type === 'path') return { ...term, at, text, fields: [...term.fields, ...fields] };
    const from: Pipe = { variables: [], isNew: false, commands: [{ type: 'command', at, terms: [term] }] };
    return { type: 'path', at, text, from, fields };
  }

  private term(context: string): Term {
    const { type, text, at } = this.peek();
    if (this.take('(')) {
      const from = this.nested(() => this.pipe('parenthesized pipeline'));
      if (!this.take(')')) this.fail('unclosed left paren');
      return { type: 'path', at, text: '', from, fields: [] };
    }
    if (type === 'mark' || KEYWORDS.has(text)) this.unexpected(context);
    if (type === 'variable' && !this.variables.includes(text)) this.fail(`undefined variable ${quote(text)}`);
    if (type === 'word' && !CONSTANTS.has(text) && !this.isFunction(text))
      this.fail(`function ${quote(text)} not defined`);
    this.index++;
    if (type === 'field') return { type: 'path', at, text, from: '.', fields: text === '.' ? [] : [text.slice(1)] };
    if (type === 'variable') return { type: 'path', at, text, from: text, fields: [] };
    if (type === 'word' && !CONSTANTS.has(text)) return { type: 'function', at, text };
    const value = type === 'word' ? CONSTANTS.get(text) : type === 'number' ? this.number(text) : this.unquoted(text);
    const isRune = text.startsWith("'");
    if (isRune && [...(value as string)].length > 1) this.fail(`malformed character constant: ${text}`);
    return { type: 'constant', at, text, value: isRune ? BigInt((value as string).codePointAt(0) ?? 0) : value };
  }

  private number(text: string): bigint | number {
    // `0x1p10` is a float64: 1 times 2 to the power of 10.
    const [digits = '', power = 0] = text.replaceAll('_', '').split(/p/i);
    const value = wholeNumber(text) ?? Number(wholeNumber(digits) ?? digits) * 2 ** Number(power);
    if (Number.isNaN(value)) this.fail(`illegal number syntax: ${quote(text)}`);
    return value;
  }

  private unquoted(text: string): string {
    const inner = text.slice(1, -1);
    if (text.startsWith('`')) return inner.replaceAll('\r', '');
    return inner.replace(
      /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|[0-7]{3}|.)/g,
      (_all, code) => {
        if (code.length > 1)
          return String.fromCodePoint(/^\d/.test(code) ? Number.parseInt(code, 8) : Number.parseInt(code.slice(1), 16));
        return `\x07\b\f\n\r\t\v\\${text[0]}`[`abfnrtv\\${text[0]}`.indexOf(code)] ?? this.fail('invalid syntax');
      },
    );
  }
}

/** An integer as Go writes it in source: `-12`, `0x1f`, `0644`. */
export function wholeNumber(text: string): bigint | undefined {
  const [, sign, digits] =
    /^([-+]?)(0x[\da-f]+|0b[01]+|0o[0-7]+|0[0-7]*|[1-9]\d*)$/i.exec(text.slice(0, 100).replaceAll('_', '')) ?? [];
  if (digits === undefined) return undefined;
  const size = BigInt(digits.replace(/^0(?=\d)/, '0o'));
  return sign === '-' ? -size : size;
}
