import { evaluate } from '../../../os/shell/arithmetic.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { absolute } from '../../../os/shell/streams.ts';
import type { Launch } from './behaviour.ts';

/** What a script comes to, as far as its statements are understood. */
export interface Followed {
  exitCode: number;
  /** The first statement that was not understood. */
  skipped?: string;
  isEndless?: true;
  /** What it prints before its first sleep, and after it. */
  readonly logs: string[];
  readonly lastWords: string[];
  sleptMs: number;
  bytes: number;
}

/**
 * Follows the Python that examples of Jobs are written in: `print`, `time.sleep`, `sys.exit`, `raise`, `random`, whole
 * numbers, `if`, loops, `try` and functions without parameters. Other statements are skipped.
 */
export function follow(source: string, launch: Launch): Followed {
  const follower = new Follower(launch);
  const end = follower.block(parse(source));
  if (end?.is === 'exit') follower.result.exitCode = end.code;
  if (end?.is === 'raise') {
    follower.result.lastWords.push(end.text);
    follower.result.exitCode = 1;
  }
  return follower.result;
}

interface Statement {
  readonly text: string;
  readonly body: Statement[];
}

const TOKEN = /"""[\s\S]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|#.*|\n[ \t]*|[^"'#\n;:()[\]{}]+|./g;
const HEAD = /^(if|elif|else|for|while|def|class|try|except|finally|with)\b/;
const DEPTH_MAX = 50;

function parse(source: string): Statement[] {
  const top: Statement[] = [];
  const open = [{ indent: -1, body: top }];
  let text = '';
  let indent = 0;
  let brackets = 0;
  for (const token of `${source}\n`.match(TOKEN) ?? []) {
    if (token.startsWith('#')) continue;
    if (/^[([{]$/.test(token)) brackets++;
    if (/^[)\]}]$/.test(token)) brackets--;
    const opens = token === ':' && HEAD.test(text.trim()) && open.length < DEPTH_MAX;
    if (brackets > 0 || !(opens || token === ';' || token.startsWith('\n'))) {
      text += token;
      continue;
    }
    if (text.trim() !== '') {
      const statement: Statement = { text: text.trim(), body: [] };
      while ((open.at(-1)?.indent ?? -1) >= indent) open.pop();
      open.at(-1)?.body.push(statement);
      // What follows the colon on the same line is inside.
      if (opens) open.push({ indent: indent++, body: statement.body });
    }
    text = '';
    if (token.startsWith('\n')) indent = token.length - 1;
  }
  return text.trim() === '' ? top : [...top, { text: text.trim(), body: [] }];
}

/** A call without arguments counts too, because the function may exit. */
const mayLeaveLoop = ({ text, body }: Statement): boolean =>
  /\b(break|return|raise|exit|assert)\b|^\w+\(\)$/.test(text) || body.some(mayLeaveLoop);

/** Why a block has ended early. */
type Jump =
  | { readonly is: 'exit'; readonly code: number }
  | { readonly is: 'raise'; readonly text: string }
  | { readonly is: 'return'; readonly value: string }
  | { readonly is: 'break' | 'continue' };

const NOT_UNDERSTOOD = new Failure('more than a plain script');
const STATEMENTS_MAX = 5_000;
const ENVIRONMENT = /os\.(?:environ\.get\(|getenv\(|environ\[)(["'])(\w+)\1(?:, *["']?(\w*)["']?)?[\])]/g;

class Follower {
  readonly result: Followed = { exitCode: 0, logs: [], lastWords: [], sleptMs: 0, bytes: 0 };
  private readonly names = new Map([
    ['__name__', '__main__'],
    ['True', '1'],
    ['False', '0'],
  ]);
  private readonly functions = new Map<string, readonly Statement[]>();
  private statements = 0;
  private calls = 0;

  constructor(private readonly launch: Launch) {}

  block(statements: readonly Statement[]): Jump | undefined {
    let isDecided = false;
    let jump: Jump | undefined;
    for (const statement of statements) {
      const { text, body } = statement;
      const [, word = '', rest = ''] = /^(\w+)\s*(.*)/s.exec(text) ?? [];
      if (word === 'except') jump = jump?.is === 'raise' ? this.block(body) : jump;
      else if (word === 'finally') jump = this.block(body) ?? jump;
      else if (jump) return jump;
      else if (word === 'if' || word === 'elif' || word === 'else') {
        if (word !== 'if' && isDecided) continue;
        const holds = word === 'else' || this.orSkip(text, () => this.holds(rest));
        // When the condition is unknown, no branch is taken.
        isDecided = holds !== false;
        if (holds) jump = this.block(body);
      } else jump = this.orSkip(text, () => this.statement(statement, word, rest));
    }
    return jump;
  }

  private orSkip<T>(text: string, run: () => T): T | undefined {
    try {
      if (++this.statements > STATEMENTS_MAX && !text.includes('exit(')) throw NOT_UNDERSTOOD;
      return run();
    } catch (error) {
      if (!(error instanceof Failure || error instanceof RangeError)) throw error;
      this.result.skipped ??= text.replace(/\s+/g, ' ');
      return undefined;
    }
  }

  private statement({ text, body }: Statement, word: string, rest: string): Jump | undefined {
    if (/^(import|from|pass)$/.test(word) || text.startsWith('"""')) return undefined;
    if (word === 'break' || word === 'continue') return { is: word };
    if (word === 'def') return void this.functions.set(rest.replace(/\s*->.*/, ''), body);
    if (word === 'for' || word === 'while') return this.loop(word, rest, body);
    if (word === 'with') this.result.skipped ??= text;
    if (word === 'try' || word === 'with') return this.block(body);
    if (word === 'return') return { is: 'return', value: this.value(rest || '0') };
    if (word === 'assert')
      return this.holds(rest.replace(/, *["'].*/, '')) ? undefined : { is: 'raise', text: 'AssertionError' };
    if (word === 'raise') {
      const [, error = 'Exception', reason = ''] = /^([\w.]+)(?:\((.*)\))?/s.exec(rest) ?? [];
      if (error === 'SystemExit') return this.exit(reason);
      return { is: 'raise', text: `${error}: ${this.orSkip(text, () => this.value(reason || '""')) ?? reason}` };
    }
    return this.expression(text);
  }

  private expression(text: string): Jump | undefined {
    const { result, names } = this;
    const [, name, sign, rest = ''] = /^(?:(\w+) *([-+*]?)= *)?(.*)$/s.exec(text) ?? [];
    const [, call, argument = ''] =
      /^(?:sys\.|time\.|os\._)?(\w+)\((.*?)(?:, *(?:flush|file)=[\w.]+)*\)$/s.exec(rest) ?? [];
    const size = call === 'bytearray' ? argument : /^b?["'].["'] *\*(.*)/.exec(rest)?.[1];
    if (/^[\w ]+[/%]+ *0$/.test(rest)) return { is: 'raise', text: 'ZeroDivisionError: division by zero' };
    if (call === 'exit' || call === 'quit') return this.exit(argument);
    if (call === 'open' || call === 'readFileSync') return this.open(call, argument);
    if (this.functions.has(rest)) {
      const end = this.call(rest);
      if (end?.is !== 'return') return end;
      if (name) names.set(name, end.value);
    } else if (size !== undefined) result.bytes += Math.abs(Number(this.value(size))) || 0;
    else if (name) {
      const before = names.get(name) ?? name;
      names.delete(name);
      names.set(name, this.value(sign ? `${before} ${sign} (${rest})` : rest));
    } else if (call === 'print')
      this.print(argument.match(/("[^"]*"|'[^']*'|\([^)]*\)|[^,])+/g)?.map((one) => this.value(one)) ?? []);
    else if (call === 'sleep') result.sleptMs += Math.min(Math.abs(Number(this.value(argument))) || 0, 1e9) * 1000;
    else throw NOT_UNDERSTOOD;
    return undefined;
  }

  private print(parts: readonly string[]): void {
    (this.result.sleptMs > 0 ? this.result.lastWords : this.result.logs).push(parts.join(' '));
  }

  private call(name: string): Jump | undefined {
    if (++this.calls > DEPTH_MAX) throw NOT_UNDERSTOOD;
    const end = this.block(this.functions.get(name) ?? []);
    this.calls--;
    return end;
  }

  private exit(argument: string): Jump {
    const end = this.functions.has(argument) ? (this.call(argument) ?? { is: 'return', value: '0' }) : undefined;
    if (end && end.is !== 'return') return end;
    const value = end?.value ?? this.value(argument || '0');
    if (/^-?\d+$/.test(value)) return { is: 'exit', code: Number(value) & 255 };
    this.print([value]);
    return { is: 'exit', code: 1 };
  }

  /** Only that a file is missing can be told. */
  private open(call: string, argument: string): Jump {
    const { cwd, read, image } = this.launch;
    const [, path] = /^["']([^"']+)["'](?:, *["'](?:rb?|utf-?8)["'])?$/.exec(argument) ?? [];
    const isOfSystem = /^\/(etc|proc|sys|usr|dev|lib)\//.test(path ?? '');
    if (!path || !image.known || isOfSystem || read(absolute(cwd, path)) !== undefined) throw NOT_UNDERSTOOD;
    const inPython = `FileNotFoundError: [Errno 2] No such file or directory: '${path}'`;
    return {
      is: 'raise',
      text: call === 'open' ? inPython : `Error: ENOENT: no such file or directory, open '${path}'`,
    };
  }

  private loop(word: string, head: string, body: readonly Statement[]): Jump | undefined {
    const [, name, bounds] = /^(\w+) in range\((.*)\)$/.exec(head) ?? [];
    if (word === 'for' && bounds === undefined) throw NOT_UNDERSTOOD;
    const numbers = bounds?.split(',').map((bound) => Number(this.value(bound))) ?? [];
    const [from = 0, to = 0, step = 1] = numbers.length === 1 ? [0, ...numbers] : numbers;
    const canEnd = body.some(mayLeaveLoop);
    for (let n = from; name ? (to - n) * step > 0 : this.holds(head); n += step) {
      if (name) this.names.set(name, String(n));
      const end = this.block(body);
      if (end && end.is !== 'continue') return end.is === 'break' ? undefined : end;
      if (/^(True|1)$/.test(head) && !canEnd) {
        this.result.isEndless = true;
        return { is: 'exit', code: 0 };
      }
      if (++this.statements > STATEMENTS_MAX || (!name && this.result.skipped)) throw NOT_UNDERSTOOD;
    }
    return undefined;
  }

  private holds(condition: string): boolean {
    const [, left = '', sign, right = ''] = /^(.+?) *([=!])= *(["'].*)$/.exec(condition) ?? [];
    if (sign) return (this.value(left) === this.value(right)) === (sign === '=');
    if (condition.startsWith('not ')) return !this.holds(condition.slice('not '.length));
    return !/^0?$/.test(this.value(condition));
  }

  private value(text: string): string {
    const { chance, env } = this.launch;
    const filled = drawn(text, chance).replace(
      ENVIRONMENT,
      (_all, _quote, name, other = '') => `"${env(name) ?? other}"`,
    );
    return valueIn(filled.trim(), this.names);
  }
}

/** An expression with the outcome of each throw of the dice in its place. */
const drawn = (text: string, chance: () => number): string =>
  text
    .replace(/random\.randint\((\d+), *(\d+)\)/g, (_all, low, high) =>
      String(Number(low) + Math.floor(chance() * (high - low + 1))),
    )
    .replace(
      /random\.choice\(\[([\d, ]+)\]\)/g,
      (_all, list: string) =>
        list
          .split(',')
          .at(chance() * list.split(',').length)
          ?.trim() ?? '',
    )
    .replace(/random\.random\(\) *([<>])=? *([\d.]+)/g, (_all, sign, bound) =>
      chance() < Number(bound) === (sign === '<') ? '1' : '0',
    );

function valueIn(text: string, names: ReadonlyMap<string, string>): string {
  const template = /^f(["'])(.*)\1$/.exec(text)?.[2];
  if (template !== undefined) return template.replace(/\{([^{}]*)\}/g, (_all, inner) => valueIn(inner, names));
  const plain = /^ *(?:"([^"]*)"|'([^']*)'|(\d*\.\d+)) *$/.exec(text)?.slice(1).join('') ?? names.get(text);
  if (plain !== undefined) return plain;
  const get = (name: string): string => {
    if (!/^-?\d+$/.test(names.get(name) ?? '')) throw NOT_UNDERSTOOD;
    return names.get(name) as string;
  };
  // Python's `/` gives a fraction, and the shell's a whole number.
  if (/(?<!\/)\/(?!\/)/.test(text)) throw NOT_UNDERSTOOD;
  const numbers = text
    .replace(/\bint\b|["']/g, '')
    .replaceAll(' and ', '&&')
    .replaceAll(' or ', '||')
    .replaceAll('//', '/');
  return String(evaluate(numbers, { get, set: () => {} }));
}
