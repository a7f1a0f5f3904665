/** The calls from a process to its system during one input. They are either made and recorded, or answered from a record. */
import { draw, type Stream } from '../../../kernel/random.ts';
import { assert } from '../../../kernel/types.ts';
import type { NodeSystem } from '../protocol.ts';
import type { Answer, Argument } from './memory.ts';

type Call = (system: NodeSystem, args: readonly Argument[]) => string | undefined;

/** The calls that change nothing, and give the same answer until something else does. */
const READS: Readonly<Record<string, Call>> = {
  readFile: (system, [path]) => system.readFile(String(path)),
  list: (system, [path]) => JSON.stringify(system.list(String(path))),
  stat: (system, [path]) => JSON.stringify(system.stat(String(path))),
  isPortTaken: (system, [port]) => (system.isPortTaken(Number(port)) ? '1' : '0'),
};

const WRITES: Readonly<Record<string, Call>> = {
  writeFile: (system, [path, text, append]) =>
    JSON.stringify(system.writeFile(String(path), String(text), Number(append) === 1)),
  makeDirectory: (system, [path]) => JSON.stringify(system.makeDirectory(String(path))),
  remove: (system, [path]) => JSON.stringify(system.remove(String(path))),
};

/** The model's clock stands still during an input. Code that reads it this often is waiting for it to move. */
const READS_OF_A_STILL_CLOCK = 10_000;

const isOncePerInput = ({ name }: Answer): boolean => name === 'now' || name === 'startedAt' || name === 'random';

export class Journal {
  readonly answers: Answer[] = [];
  /** See fields.ts. */
  readonly fieldsRead = new Set<string>();
  hasWritten = false;
  private readonly source: NodeSystem | readonly Answer[];
  private readonly startedAt: number;
  /** In a replay, the recorded answers that are still to come, the next one last. */
  private readonly unasked: Answer[] | undefined;
  private time: number | undefined;
  private start: string | undefined;
  private firstDraw: number | undefined;
  private clockReads = 0;
  private dice: Stream | undefined;

  constructor(source: NodeSystem | readonly Answer[], startedAt: number) {
    this.source = source;
    this.startedAt = startedAt;
    this.unasked = 'now' in source ? undefined : source.filter((one) => !isOncePerInput(one)).reverse();
  }

  static knows(name: string): boolean {
    return isOncePerInput({ name }) || Object.hasOwn(READS, name) || Object.hasOwn(WRITES, name);
  }

  call(name: string, args: readonly Argument[]): string | undefined {
    if (name === 'now') return String(this.now());
    if (name === 'startedAt') return this.timeOfStart();
    if (name === 'random') return String(this.random());
    const read = READS[name];
    if (read) return this.ask({ name, args }, (system) => read(system, args));
    this.hasWritten = true;
    return this.ask({ name }, (system) => WRITES[name]?.(system, args));
  }

  now(): number {
    this.time ??= Number(this.ask({ name: 'now' }, (system) => String(system.now())));
    return this.time + Math.max(0, ++this.clockReads - READS_OF_A_STILL_CLOCK);
  }

  /**
   * Whether the system gives these answers again, to an input that has written nothing. It is asked in their order and
   * only up to the first that differs, so it hears nothing that running the input would not ask.
   */
  wouldGet(answers: readonly Answer[]): boolean {
    const system = this.source as NodeSystem;
    return answers.every(({ name, args = [], text }) => {
      if (name === 'now') return text === String(system.now());
      if (name === 'startedAt') return text === String(this.startedAt);
      return text === (name === 'random' ? this.drawFrom(system) : READS[name]?.(system, args));
    });
  }

  private timeOfStart(): string | undefined {
    this.start ??= this.ask({ name: 'startedAt' }, () => String(this.startedAt));
    return this.start;
  }

  /** A draw changes the system, so `wouldGet` and the input itself share one. */
  private drawFrom(system: NodeSystem): string {
    this.firstDraw ??= system.random();
    return String(this.firstDraw);
  }

  /** The system's number seeds all further ones of the input, so that the record stays short. */
  private random(): number {
    if (this.dice) return draw(this.dice);
    const first = Number(this.ask({ name: 'random' }, (system) => this.drawFrom(system)));
    this.dice = { position: (first * 2 ** 32) | 0 };
    return first;
  }

  private ask(question: Answer, call: (system: NodeSystem) => string | undefined): string | undefined {
    const { source, answers } = this;
    if ('now' in source) {
      const text = call(source);
      answers.push(text === undefined ? question : { ...question, text });
      return text;
    }
    // A package that has moved into the base no longer reads the clock when it loads, so that may come in another order.
    const recorded = isOncePerInput(question) ? source.find(({ name }) => name === question.name) : this.unasked?.pop();
    assert(recorded?.name === question.name, `a Node.js process has called ${question.name} only in its replay`);
    return recorded.text;
  }
}

/** Whether asking again tells if the input would do the same. The clock, the dice and writes rule that out. */
export const areRepeatable = (answers: readonly Answer[]): boolean => answers.every(({ args }) => args !== undefined);

export const stillHold = (answers: readonly Answer[], system: NodeSystem): boolean =>
  answers.every(({ name, args = [], text }) => READS[name]?.(system, args) === text);
