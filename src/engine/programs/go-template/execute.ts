import { spendWork } from '../../../model/work.ts';
import { quote, sprint } from './format.ts';
import { positionIn, TemplateError } from './lex.ts';
import {
  type Block,
  type Command,
  type Node,
  type Pipe,
  type Template,
  type TemplateCall,
  type Term,
  textOf,
} from './tree.ts';
import {
  CallError,
  type Dict,
  type GoFunction,
  type GoFunctions,
  getKey,
  isDict,
  isNil,
  isTrue,
  MAX_TEXT,
  Struct,
  sortedKeys,
  typeOf,
  underlying,
  valuesWalked,
} from './values.ts';

/** What all templates of one rendering share. */
export interface Environment {
  readonly functions: GoFunctions;
  find(name: string): Template | undefined;
  /** What a map gives for a key that it lacks: no value, or a nil interface. */
  readonly missingKey: undefined | null;
  /** A method of a map. */
  method?(dict: Dict, name: string): GoFunction | undefined;
  readonly work: Work;
}

/** Ends a template that would never end by itself. */
export interface Work {
  steps: number;
  depth: number;
}

const MAX_STEPS = 4_000_000;
export const MAX_DEPTH = 150;
/** What a block or a pipeline adds to the depth, because it needs room on the stack too. */
const NESTING = 1 / 8;
/** Handling so many characters counts as one step. */
const CHARACTERS_PER_STEP = 64;

/** Where a template failed. For a failed `include` or `tpl`, `cause` says where the other template did. */
export class ExecError extends TemplateError {
  constructor(
    readonly location: string,
    readonly action: string,
    readonly reason: string,
    override readonly cause?: Error,
  ) {
    super(`template: ${location}: ${action}: ${reason}`);
  }
}

/** Source: text/template/exec.go of Go */
export function execute(template: Template, data: unknown, environment: Environment): string {
  const depth = environment.work.depth++;
  try {
    return new Execution(template, data, environment).run();
  } finally {
    environment.work.depth = depth;
  }
}

/** The value that a command gets from the one before it, if there is one. */
type Piped = readonly [unknown] | readonly [];
type Jump = 'break' | 'continue' | undefined;

const PARAMETER_TYPES: Readonly<Record<string, readonly [name: string, jsType: string]>> = {
  s: ['string', 'string'],
  i: ['int', 'bigint'],
  f: ['float64', 'number'],
  b: ['bool', 'boolean'],
  m: ['map[string]interface {}', ''],
};

class Execution {
  private out = '';
  private readonly names = ['$'];
  private readonly values: unknown[];
  /** The current item of a `range`, whose type Go gives as an interface. */
  private element: unknown;
  /** What an error points at. */
  private node: Term | Command | TemplateCall | undefined;

  constructor(
    private readonly template: Template,
    private readonly data: unknown,
    private readonly environment: Environment,
  ) {
    this.values = [data];
  }

  run(): string {
    try {
      this.walk(this.template.nodes, this.data);
    } catch (error) {
      if (error instanceof CallError) this.fail(error.message);
      throw error;
    }
    return this.out;
  }

  private fail(reason: string, cause?: Error): never {
    const { source, name } = this.template;
    const { line, column } = positionIn(source, this.node?.at ?? 0);
    const action = `executing ${quote(name)} at <${this.node ? textOf(this.node) : ''}>`;
    throw new ExecError(`${source.name}:${line}:${column}`, action, reason, cause);
  }

  private spend(steps: number): void {
    spendWork('template', steps);
    this.environment.work.steps += steps;
    if (this.environment.work.steps > MAX_STEPS)
      this.fail(`the templates have not ended after ${MAX_STEPS} steps, which is the limit of this model`);
  }

  private write(text: string): void {
    this.spend(1 + text.length / CHARACTERS_PER_STEP);
    this.out += text;
    if (this.out.length > MAX_TEXT)
      this.fail(`the output is longer than ${MAX_TEXT} characters, which is the limit of this model`);
  }

  private walk(nodes: readonly Node[], dot: unknown): Jump {
    for (const node of nodes) {
      if (node.type === 'text') this.write(node.text);
      else if (node.type === 'print') {
        const value = this.pipe(node.pipe, dot);
        const before = valuesWalked();
        if (node.pipe.variables.length === 0) this.write(isNil(value) ? '<no value>' : sprint(value));
        this.spend(valuesWalked() - before);
      } else if (node.type === 'template') this.callTemplate(node, dot);
      else {
        const jump = 'pipe' in node ? this.block(node, dot) : node.type;
        if (jump !== undefined) return jump;
      }
    }
    return undefined;
  }

  private callTemplate(node: TemplateCall, dot: unknown): void {
    const data = node.pipe && this.pipe(node.pipe, dot);
    this.node = node;
    const template = this.environment.find(node.name) ?? this.fail(`template ${quote(node.name)} not defined`);
    if (this.environment.work.depth >= MAX_DEPTH) this.fail(`exceeded maximum template depth (${MAX_DEPTH})`);
    this.write(execute(template, data, this.environment));
  }

  private block(node: Block, dot: unknown): Jump {
    const known = this.names.length;
    const value = this.pipe(node.pipe, dot);
    let jump: Jump;
    this.environment.work.depth += NESTING;
    if (node.type === 'range' ? !this.range(node, value) : !isTrue(value)) jump = this.walk(node.otherwise, dot);
    else if (node.type !== 'range') jump = this.walk(node.body, node.type === 'with' ? value : dot);
    this.environment.work.depth -= NESTING;
    this.forget(known);
    return jump;
  }

  private forget(known: number): void {
    if (this.names.length > known) this.names.length = this.values.length = known;
  }

  /** False if there was nothing to go through. */
  private range({ pipe: { variables }, body }: Block, given: unknown): boolean {
    const value = underlying(given) ?? [];
    const keys = isDict(value) ? sortedKeys(value) : undefined;
    const items = keys?.map((key) => (value as Dict)[key]) ?? (Array.isArray(value) ? value : undefined);
    if (items === undefined && typeof value !== 'bigint') this.fail(`range can't iterate over ${sprint(value)}`);
    const count = items?.length ?? Number(value);
    const known = this.names.length;
    this.spend(keys?.length ?? 0);
    for (let i = 0; i < count; i++) {
      this.spend(1);
      const item = items ? items[i] : BigInt(i);
      this.element = item;
      if (variables.length > 0) this.assign(variables.at(-1) as string, item);
      if (variables.length > 1) this.assign(variables[0] as string, keys?.[i] ?? BigInt(i));
      const jump = this.walk(body, item);
      this.forget(known);
      if (jump === 'break') break;
    }
    return count > 0;
  }

  private slotOf(name: string): number {
    const slot = this.names.lastIndexOf(name);
    return slot < 0 ? this.fail(`undefined variable: ${name}`) : slot;
  }

  private assign(name: string, value: unknown): void {
    this.values[this.slotOf(name)] = value;
  }

  private pipe({ commands, variables, isNew }: Pipe, dot: unknown): unknown {
    let piped: Piped = [];
    this.environment.work.depth += NESTING;
    for (const command of commands) piped = [this.term(command.terms[0], dot, command, piped) ?? undefined];
    this.environment.work.depth -= NESTING;
    for (const name of variables) {
      if (isNew) this.names.push(name);
      this.assign(name, piped[0]);
    }
    return piped[0];
  }

  /** With `command`, the term is its first word. */
  private term(term: Term, dot: unknown, command?: Command, piped: Piped = []): unknown {
    this.node = term;
    this.spend(1);
    if (term.type === 'function')
      return this.call(this.environment.functions[term.text] as GoFunction, term.text, dot, command, piped);
    const hasArguments = command !== undefined && command.terms.length + piped.length > 1;
    if (hasArguments && (term.type === 'constant' || term.fields.length === 0))
      this.fail(`can't give argument to non-function ${textOf(term)}`);
    if (term.type === 'constant')
      return command && term.value === undefined ? this.fail('nil is not a command') : term.value;
    const { from, fields } = term;
    let value = from === '.' ? dot : typeof from === 'string' ? this.values[this.slotOf(from)] : this.pipe(from, dot);
    for (let i = 0; i < fields.length && value !== undefined; i++) {
      const name = fields[i] as string;
      const isLast = i === fields.length - 1;
      const method = this.methodOf(value, name);
      if (method) value = isLast ? this.call(method, name, dot, command, piped) : this.call(method, name, dot);
      else {
        value = this.field(value, name, i > 0 || value === this.element);
        if (isLast && hasArguments) this.fail(`${name} is not a method but has arguments`);
      }
    }
    return value;
  }

  private methodOf(value: unknown, name: string): GoFunction | undefined {
    if (value instanceof Struct) return getKey(value.parts.methods ?? {}, name) as GoFunction | undefined;
    return isDict(value) ? this.environment.method?.(value, name) : undefined;
  }

  private field(given: unknown, name: string, isInterface: boolean): unknown {
    const value = underlying(given);
    if (isDict(value)) return Object.hasOwn(value, name) ? value[name] : this.environment.missingKey;
    if (value === null) this.fail(`nil pointer evaluating interface {}.${name}`);
    const found = value instanceof Struct ? getKey(value.parts.fields ?? {}, name) : undefined;
    return found ?? this.fail(`can't evaluate field ${name} in type ${isInterface ? 'interface {}' : typeOf(given)}`);
  }

  private call([letters, run]: GoFunction, name: string, dot: unknown, command?: Command, piped: Piped = []): unknown {
    const at = command ?? this.node;
    const terms = command?.terms.slice(1) ?? [];
    const count = terms.length + piped.length;
    const isVariadic = letters.endsWith('*');
    const fixed = letters.length - (isVariadic ? 2 : 0);
    if (isVariadic ? count < fixed : count !== fixed)
      this.fail(`wrong number of args for ${name}: want ${isVariadic ? 'at least ' : ''}${fixed} got ${count}`);
    if (name === 'and' || name === 'or') {
      let value: unknown;
      for (const term of terms) {
        value = this.term(term, dot);
        if (isTrue(value) === (name === 'or')) return value;
      }
      return piped.length > 0 ? piped[0] : value;
    }
    const letterAt = (i: number): string => letters.charAt(Math.min(i, fixed));
    const args = terms.map((term, i) => this.checked(this.term(term, dot), letterAt(i), term));
    if (piped.length > 0) args.push(this.checked(piped[0], letterAt(terms.length)));
    this.node = at;
    const before = valuesWalked();
    let result: unknown;
    try {
      result = run(...args);
    } catch (error) {
      // A RangeError says that a text or a list is longer than JavaScript allows.
      if (!(error instanceof CallError || error instanceof TemplateError || error instanceof RangeError)) throw error;
      this.fail(`error calling ${name}: ${error instanceof ExecError ? '' : error.message}`, error);
    }
    if (typeof result === 'string' && result.length > MAX_TEXT)
      this.fail(`error calling ${name}: the result is longer than ${MAX_TEXT}, which is the limit of this model`);
    this.spend(valuesWalked() - before + args.reduce(addCost, addCost(0, result)));
    return result;
  }

  /** An argument as its parameter takes it. Go converts constants, and nothing else. */
  private checked(given: unknown, letter: string, term?: Term): unknown {
    const wanted = PARAMETER_TYPES[letter];
    if (wanted === undefined || typeof given === wanted[1]) return given;
    const [name] = wanted;
    if (letter === 'm' && (given === undefined || isDict(given))) return given ?? {};
    if (term?.type === 'constant') {
      if (letter === 'f' && typeof given === 'bigint') return Number(given);
      if (letter === 'i' && Number.isInteger(given)) return BigInt(given as number);
      this.fail(`expected ${letter === 'i' ? 'integer' : name}; found ${term.text}`);
    }
    if (given === undefined) this.fail(`invalid value; expected ${name}`);
    return this.fail(`wrong type for value; expected ${name}; got ${given === null ? 'interface {}' : typeOf(given)}`);
  }
}

const addCost = (sum: number, value: unknown): number =>
  sum + (typeof value === 'string' ? value.length / CHARACTERS_PER_STEP : Array.isArray(value) ? value.length / 8 : 0);
