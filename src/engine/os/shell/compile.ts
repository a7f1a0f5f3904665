import { Code, type Jump } from './code.ts';
import type { Command, Op, Redirect, Script, Word } from './instructions.ts';
import { lineFilterOf } from './line-filter.ts';
import { SimpleCommands } from './simple-command.ts';
import { firstText, ShellSyntaxError, TokenReader } from './token-reader.ts';

const programs = new Map<string, Script>();
const PROGRAMS_MAX = 500;
/** The variable that holds the subject of the innermost `case`. */
export const CASE_SUBJECT = '%case';
/** The command for a `time` that stands before a pipeline or a compound command. */
export const TIME_WHOLE = '%time';

/** Compiles a script once per text; a script that cannot be read gives what the shell would print. */
export function compile(source: string): Script {
  let program = programs.get(source);
  if (!program) {
    if (programs.size >= PROGRAMS_MAX) programs.clear();
    program = read(source);
    programs.set(source, program);
  }
  return program;
}

function read(source: string): Script {
  try {
    return instructionsOf(source);
  } catch (error) {
    if (error instanceof Error && (error instanceof ShellSyntaxError || error.name === 'ShellLexError'))
      return { error: `syntax error: ${error.message}` };
    if (error instanceof RangeError) return { error: 'syntax error: too deeply nested' };
    throw error;
  }
}

const instructionsOf = (source: string): readonly Op[] => new Compiler(new TokenReader(source)).program();

interface Loop {
  readonly continueAt: number;
  readonly breaks: Jump[];
  readonly isFor: boolean;
}

/** The shell's grammar: reads tokens, writes instructions. */
class Compiler {
  private readonly out = new Code();
  private readonly loops: Loop[] = [];

  private readonly words: SimpleCommands;

  constructor(private readonly tokens: TokenReader) {
    this.words = new SimpleCommands(tokens, this.out, instructionsOf);
  }

  program(): readonly Op[] {
    this.list();
    if (this.tokens.next) this.tokens.unexpected();
    return this.out.ops;
  }

  private list(): void {
    const { tokens, out } = this;
    tokens.skipNewlines();
    while (tokens.next && !tokens.closes) {
      const start = out.end;
      this.andOr();
      if (tokens.isOperator('&')) out.enclose(start, 'fork');
      if (tokens.isOperator(';') || tokens.isOperator('&') || tokens.isOperator('\n')) tokens.skip();
      else if (tokens.next && !tokens.closes) tokens.unexpected();
      tokens.skipNewlines();
    }
  }

  private andOr(): void {
    const { tokens, out } = this;
    const start = out.end;
    this.pipeline();
    while (tokens.isOperator('&&') || tokens.isOperator('||')) {
      out.markTested(start);
      const and = tokens.isOperator('&&');
      tokens.skip();
      tokens.skipNewlines();
      // Not the end of the chain: `false && a || b` still has to look at b.
      const skip = out.jump(and ? 'ifFail' : 'ifOk');
      this.pipeline();
      skip.to = out.end;
    }
  }

  private pipeline(): void {
    const { tokens, out } = this;
    let negate = tokens.isWord('!');
    const start = out.end;
    if (negate) tokens.skip();
    if (tokens.isWord('time')) negate = this.timed(start) !== negate;
    else {
      this.command();
      if (tokens.isOperator('|')) this.pipes(start);
    }
    if (negate) {
      out.markTested(start);
      out.push({ op: 'not' });
    }
  }

  /** Before a simple command `time` is a command itself. In bash it also measures a whole pipeline or compound command. Returns whether a `!` follows it. */
  private timed(start: number): boolean {
    const { tokens, out } = this;
    tokens.skip();
    const options = tokens.isWord('-p') ? [[{ t: tokens.plainWord() }]] : [];
    const negate = tokens.isWord('!');
    if (negate) tokens.skip();
    const isCompound = tokens.isOperator('(') || /^(\{|if|for|while|until|case)$/.test(tokens.plain ?? '');
    const plain = { assigns: [], words: [], redirects: [], captures: 0, tested: false };
    const command = isCompound || !tokens.next?.word ? plain : this.words.command([[{ t: 'time' }]]);
    const isWhole = isCompound || tokens.isOperator('|');
    const words = [[{ t: isWhole ? TIME_WHOLE : 'time' }], ...options, ...command.words.slice(1)];
    out.push({ op: 'run', command: { ...command, words } });
    if (isCompound) this.command();
    if (tokens.isOperator('|')) this.pipes(start, true);
    else if (isWhole) out.push({ op: 'check', tested: true, isTimed: true });
    return negate;
  }

  /** One stage after the other, each in a subshell: the left one's output is the right one's input. */
  private pipes(start: number, isTimed = false): void {
    const { tokens, out } = this;
    const stages: (readonly Op[])[] = [];
    while (tokens.isOperator('|')) {
      tokens.skip();
      tokens.skipNewlines();
      const stage = new Compiler(tokens);
      stage.command();
      stages.push(stage.out.ops);
    }
    const filters = stages.map(lineFilterOf);
    const isFiltered = filters.every((words) => words !== undefined);
    out.enclose(start, 'sub');
    out.insert(start, [{ op: 'capture', ...(isFiltered && { filters }) }]);
    if (isFiltered) out.push({ op: 'filtered' });
    else {
      for (const stage of stages) {
        out.push({ op: 'piped' });
        if (stage !== stages.at(-1)) out.push({ op: 'capture' });
        out.append(stage);
        out.enclose(out.end - stage.length, 'sub');
      }
      out.append(stages.map((_, n) => ({ op: 'unpipe', isFirst: n === 0 })));
    }
    out.push({ op: 'check', tested: false, ...(isTimed && { isTimed }) });
  }

  private arithmetic(expression = ''): void {
    this.out.append(instructionsOf(`let "${expression.trim() || 1}"`));
  }

  /** `for ((first; condition; next))`. */
  private countingLoop([first, condition, next]: readonly string[]): void {
    const { tokens, out } = this;
    const start = out.end;
    tokens.skip();
    tokens.skipSeparators();
    tokens.expectWord('do');
    this.arithmetic(first);
    const entry = out.jump('jump');
    const continueAt = out.end;
    this.arithmetic(next);
    out.land([entry]);
    this.arithmetic(condition);
    out.markTested(start);
    this.loop({ continueAt, breaks: [out.jump('ifFail')], isFor: false });
    out.push({ op: 'ok' });
  }

  private command(): void {
    const { tokens } = this;
    const word = tokens.plain;
    const start = this.out.end;
    switch (word) {
      case 'if':
        this.ifCommand();
        break;
      case 'while':
      case 'until':
        this.whileCommand(word === 'until');
        break;
      case 'for':
        tokens.skip();
        if (tokens.next?.arithmetic) this.countingLoop(tokens.next.arithmetic.split(';'));
        else this.forCommand();
        break;
      case 'case':
        this.caseCommand();
        break;
      case '{':
        tokens.skip();
        this.list();
        tokens.expectWord('}');
        break;
      default:
        if (tokens.isOperator('(')) this.subshell();
        else if (word === 'function' || (tokens.isFunction() && !word?.endsWith('='))) this.functionDefinition();
        else if (tokens.next?.arithmetic) {
          this.arithmetic(tokens.next.arithmetic);
          tokens.skip();
        } else {
          const command = this.words.command();
          if (!this.loopJump(command.words)) this.out.push({ op: 'run', command });
          return;
        }
    }
    this.redirectCompound(start);
  }

  private redirectCompound(start: number): void {
    const { tokens, out } = this;
    const redirects: Redirect[] = [];
    const captures = { count: 0 };
    const before = out.end;
    while (tokens.next?.redirect) redirects.push(this.words.redirect(captures));
    if (redirects.length === 0) return;
    const setUp = out.takeFrom(before, start);
    out.insert(start, [
      ...setUp,
      { op: 'redirect', redirects, captures: captures.count, to: out.end + setUp.length + 1 },
    ]);
    out.push({ op: 'unredirect', reads: redirects.some(({ op }) => op.includes('<')) });
  }

  private ifCommand(): void {
    const { tokens, out } = this;
    const ends: Jump[] = [];
    tokens.skip();
    for (;;) {
      this.condition('then');
      const skip = out.jump('ifFail');
      this.list();
      ends.push(out.jump('jump'));
      skip.to = out.end;
      if (tokens.isWord('elif')) {
        tokens.skip();
        continue;
      }
      if (tokens.isWord('else')) {
        tokens.skip();
        this.list();
      } else out.push({ op: 'ok' });
      tokens.expectWord('fi');
      break;
    }
    out.land(ends);
  }

  private condition(closer: string): void {
    const start = this.out.end;
    this.list();
    this.out.markTested(start);
    this.tokens.expectWord(closer);
  }

  private whileCommand(until: boolean): void {
    const { tokens, out } = this;
    tokens.skip();
    const top = out.end;
    this.condition('do');
    const exit = out.jump(until ? 'ifOk' : 'ifFail');
    this.loop({ continueAt: top, breaks: [exit], isFor: false });
    out.push({ op: 'ok' });
  }

  private forCommand(): void {
    const { tokens, out } = this;
    const name = tokens.plainWord();
    const words: Word[] = [];
    const captures = { count: 0 };
    tokens.skipNewlines();
    if (tokens.isWord('in')) {
      tokens.skip();
      while (tokens.next?.word) words.push(this.words.word(captures));
    } else words.push([{ v: '@', q: true }]);
    tokens.skipSeparators();
    tokens.expectWord('do');
    out.push({ op: 'for', words, captures: captures.count });
    const continueAt = out.end;
    const next: Op = { op: 'next', name, to: 0 };
    out.push(next);
    this.loop({ continueAt, breaks: [next], isFor: true });
    out.push({ op: 'unfor' });
  }

  /** From the body of a loop to behind its `done`. */
  private loop(loop: Loop): void {
    this.loops.push(loop);
    this.list();
    this.loops.pop();
    this.tokens.expectWord('done');
    this.out.push({ op: 'jump', to: loop.continueAt });
    this.out.land(loop.breaks);
  }

  private caseCommand(): void {
    const { tokens, out } = this;
    tokens.skip();
    const captures = { count: 0 };
    const subject = this.words.word(captures);
    out.push({ op: 'run', command: assignment(CASE_SUBJECT, subject, captures.count) });
    tokens.skipSeparators();
    tokens.expectWord('in');
    tokens.skipNewlines();
    const ends: Jump[] = [];
    while (!tokens.isWord('esac')) {
      if (!tokens.next) tokens.unexpected();
      if (tokens.isOperator('(')) tokens.skip();
      captures.count = 0;
      const patterns = [this.words.word(captures)];
      while (tokens.isOperator('|')) {
        tokens.skip();
        patterns.push(this.words.word(captures));
      }
      tokens.expectOperator(')');
      out.push({ op: 'match', patterns, captures: captures.count });
      const skip = out.jump('ifFail');
      this.list();
      ends.push(out.jump('jump'));
      skip.to = out.end;
      if (tokens.isOperator(';;')) tokens.skip();
      tokens.skipNewlines();
    }
    tokens.skip();
    out.push({ op: 'ok' });
    out.land(ends);
  }

  private subshell(): void {
    const { tokens, out } = this;
    tokens.skip();
    const start = out.end;
    const inner = new Compiler(tokens);
    inner.list();
    tokens.expectOperator(')');
    out.append(inner.out.ops);
    out.enclose(start, 'sub');
    out.push({ op: 'check', tested: false });
  }

  private functionDefinition(): void {
    const { tokens, out } = this;
    if (tokens.isWord('function')) tokens.skip();
    const name = tokens.plainWord();
    if (tokens.isOperator('(')) {
      tokens.skip();
      tokens.expectOperator(')');
    }
    tokens.skipNewlines();
    const definition: Op = { op: 'function', name, to: 0 };
    out.push(definition);
    this.command();
    out.push({ op: 'return' });
    definition.to = out.end;
  }

  private loopJump(words: readonly Word[]): boolean {
    const { loops, out } = this;
    const [name, count] = words.map(firstText);
    if ((name !== 'break' && name !== 'continue') || loops.length === 0) return false;
    const depth = Math.min(loops.length, Math.max(1, Number.parseInt(count ?? '', 10) || 1));
    for (let i = 1; i < depth; i++) if ((loops[loops.length - i] as Loop).isFor) out.push({ op: 'unfor' });
    const loop = loops[loops.length - depth] as Loop;
    const jump = out.jump('jump');
    if (name === 'continue') jump.to = loop.continueAt;
    else loop.breaks.push(jump);
    return true;
  }
}

function assignment(name: string, value: Word, captures: number): Command {
  return { assigns: [[name, value]], words: [], redirects: [], captures, tested: true };
}
