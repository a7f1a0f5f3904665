/** The interpreter with the layer in it. It runs one input at a time on whatever memory it holds. */
import { stopIfPartMissed } from '../../../kernel/parts.ts';
import { EngineError } from '../../../kernel/types.ts';
import { Interpreter, type MemoryImage, Stop } from '../../../os/javascript/interpreter.ts';
import type { Pointer } from '../../../os/javascript/quickjs.ts';
import type { NodeOutput } from '../protocol.ts';
import { COMMAND, DRIVER } from './driver.ts';
import { type Examined, examine } from './fingerprint.ts';
import { allocatedBytes, clearFreeChunks, collectGarbage, takeOverAllocation, usedEnd } from './heap.ts';
import { Journal } from './journal.ts';
import { RUNTIME, TAG } from './layout.ts';
import { BROKEN, LIMITS, TOO_DEEP, TOO_LARGE, TOO_LONG, TOO_MUCH, TOO_MUCH_SOURCE } from './limits.ts';
import type { Argument } from './memory.ts';
import { NO_OUTPUT, readOutput } from './output.ts';
import { isTrue, lengthOf, newString, newValue, readString } from './values.ts';

/** The code that makes Node.js out of QuickJS. */
export interface Guest {
  readonly layer: string;
  readonly conversions: Readonly<Record<string, (...args: string[]) => string>>;
  packageSource(id: string): string;
}

export interface Ran {
  readonly output: NodeOutput;
  readonly steps: number;
}

/** QuickJS stops between two instructions, where the log can still be read. Inside a built-in function only this stops it. */
const SPARE_FUEL = 20_000_000;
/** For gaps between blocks, and for reading the log of a process that has run out of memory. */
const SPARE_MIB = 32;
/** A call to the host costs this, and a step for each character in either direction. */
const STEPS_PER_CALL = 200;
/** About what parsing one character of source takes. */
const STEPS_PER_PARSED = 10;
/** The memory may be in the middle of any change. */
const OUT_OF_FUEL = 'out of fuel';

/** An exception that the layer has not caught. */
class Uncaught extends Stop {}

export class Runner extends Interpreter {
  private readonly guest: Guest;
  private readonly driver: Pointer;
  /** There is none while a base is made, which must be the same for every process. */
  private journal: Journal | undefined;
  private onPackage: ((id: string) => void) | undefined;

  constructor(guest: Guest) {
    super(
      { memoryMiB: LIMITS.memoryMiB + SPARE_MIB, stackKiB: LIMITS.stackKiB },
      { tooLong: OUT_OF_FUEL, tooDeep: TOO_DEEP, tooMuch: TOO_MUCH },
    );
    const { quickJS, context } = this;
    this.guest = guest;
    takeOverAllocation(this);
    this.trackRejections();
    quickJS.QTS_RuntimeEnableInterruptHandler(this.runtime);
    const host = quickJS.QTS_NewFunction(context, this.write('host'), 1, 0, 1);
    this.driver = this.checked(this.call(this.evaluate(DRIVER, 'node:internal/driver', 0), host));
    this.drop(this.checked(this.evaluate(guest.layer, 'node:internal', 0)));
    this.drop(this.command(COMMAND.connect));
    this.runJobs();
  }

  /** `onPackage` hears of each package before its source is read, and may throw to abandon the input. */
  run(input: string, journal: Journal, onPackage?: (id: string) => void): Ran {
    const { quickJS } = this;
    this.begin(journal, onPackage);
    try {
      this.drop(this.command(COMMAND.take, newString(this, input)));
      do this.runJobs();
      while (this.runNext());
      const output = this.collect();
      return { output, steps: LIMITS.steps + SPARE_FUEL - quickJS.fuelLeft() };
    } catch (thrown) {
      const error = isStackOverflow(thrown) ? new Stop(TOO_DEEP) : thrown;
      if (!(error instanceof Stop)) throw error;
      const steps = Math.min(LIMITS.steps, LIMITS.steps + SPARE_FUEL - quickJS.fuelLeft());
      return { output: this.outputAt(error), steps };
    }
  }

  /** If this fails, the memory is of no use, and each process loads the package itself and meets the error there. */
  preload(id: string): boolean {
    this.begin(undefined, undefined);
    try {
      this.drop(this.command(COMMAND.preload, newString(this, id)));
      this.runJobs();
      return true;
    } catch (error) {
      if (error instanceof Stop) return false;
      throw error;
    }
  }

  /** Collects garbage and clears free memory. */
  tidy(): void {
    this.clearStack();
    collectGarbage(this);
    clearFreeChunks(this.words);
  }

  /** Only right after `tidy`. */
  examine(texts: readonly string[]): Examined {
    return examine(this, this.driver, texts);
  }

  get usedBytes(): number {
    return allocatedBytes(this);
  }

  /** It is valid until the next change. */
  view(): MemoryImage {
    return this.viewMemory(usedEnd(this.words));
  }

  protected override answerCall(count: number, values: Pointer): Pointer {
    const [name, ...args] = Array.from({ length: count }, (_, index) => this.readArgument(values + 8 * index));
    this.quickJS.burn(STEPS_PER_CALL);
    const answer = this.answer(String(name), args);
    if (answer instanceof Error) return this.throwInside(answer.message);
    if (answer === undefined) return 0;
    this.quickJS.burn(answer.length);
    return newString(this, answer);
  }

  protected override readClock(): number {
    return this.journal?.now() ?? 0;
  }

  protected override shouldInterrupt(): boolean {
    if (this.quickJS.fuelLeft() < SPARE_FUEL) throw new Stop(TOO_LONG);
    return false;
  }

  protected override runOutOfMemory(): void {
    throw new Stop(TOO_MUCH);
  }

  protected override release(block: Pointer): void {
    this.quickJS.free(block);
  }

  private begin(journal: Journal | undefined, onPackage: Runner['onPackage']): void {
    this.journal = journal;
    this.onPackage = onPackage;
    this.clearStack();
    this.quickJS.refuel(LIMITS.steps + SPARE_FUEL);
  }

  private answer(name: string, args: readonly Argument[]): string | undefined | Error {
    const { guest, journal } = this;
    if (Journal.knows(name)) return journal ? journal.call(name, args) : WITHOUT_SYSTEM[name];
    if (name === 'reads') return void journal?.fieldsRead.add(String(args[0]));
    if (name === 'compile') this.payForParsing(String(args[0]));
    if (name === 'package') this.onPackage?.(String(args[0]));
    try {
      if (name === 'package') return guest.packageSource(String(args[0]));
      if (Object.hasOwn(guest.conversions, name)) return guest.conversions[name]?.(...args.map(String));
      return new Error(name);
    } catch (error) {
      stopIfPartMissed();
      if (error instanceof EngineError || !(error instanceof Error)) throw error;
      return error;
    }
  }

  private payForParsing({ length }: string): void {
    if (length > LIMITS.sourceMiB * 2 ** 20) throw new Stop(TOO_MUCH_SOURCE);
    this.quickJS.burn(length * STEPS_PER_PARSED);
  }

  private readArgument(value: Pointer): Argument {
    const length = lengthOf(this, value);
    // Joined strings share their pieces, so one can be far longer than the memory.
    if (length > LIMITS.memoryMiB * 2 ** 20) throw new Stop(TOO_MUCH);
    this.quickJS.burn(length);
    return readString(this, value) ?? (this.quickJS.QTS_GetFloat64(this.context, value) || 0);
  }

  private throwInside(message: string): Pointer {
    const error = this.command(COMMAND.error, newString(this, message));
    const exception = this.quickJS.QTS_Throw(this.context, error);
    this.drop(error);
    return exception;
  }

  private trackRejections(): void {
    const track = (...[, promise = 0, promiseTag = 0, reason = 0, reasonTag = 0, isHandled = 0]: number[]): 0 => {
      const values = [
        newValue(this, COMMAND.reject, TAG.integer),
        newValue(this, promise, promiseTag),
        newValue(this, reason, reasonTag),
        newValue(this, isHandled, TAG.boolean),
      ];
      this.drop(this.checked(this.call(this.driver, ...values)));
      for (const value of values) this.release(value);
      return 0;
    };
    this.words[this.runtime / 4 + RUNTIME.rejectionTracker] = this.quickJS.table.push(track) - 1;
  }

  private runJobs(): void {
    const { quickJS, runtime } = this;
    while (quickJS.QTS_IsJobPending(runtime)) {
      const lastContext = this.allocate(4);
      const result = quickJS.QTS_ExecutePendingJob(runtime, -1, lastContext);
      this.release(lastContext);
      this.drop(this.words[result / 4 + 1] === TAG.integer ? result : this.command(COMMAND.fail, result));
    }
  }

  private runNext(): boolean {
    const result = this.command(COMMAND.runNext);
    const hasRun = isTrue(this, result);
    this.drop(result);
    return hasRun;
  }

  private collect(): NodeOutput {
    const result = this.command(COMMAND.collect);
    if (lengthOf(this, result) > LIMITS.outputMiB * 2 ** 20) throw new Stop(TOO_LARGE);
    const output = readOutput(readString(this, result) ?? '');
    if (output === undefined) throw new Stop(BROKEN);
    this.drop(result);
    return output;
  }

  /** The end of a process at a limit, with what it has printed until then if that can still be read. */
  private outputAt(stop: Stop): NodeOutput {
    const ended = { ...NO_OUTPUT, exitCode: 1 };
    if (stop.message === OUT_OF_FUEL) return { ...ended, limit: TOO_LONG };
    const printed = this.lastPrinted();
    if (!(stop instanceof Uncaught)) return { ...ended, printed, limit: stop.message };
    return { ...ended, printed: [...printed, { text: stop.message, isError: true }], limit: BROKEN };
  }

  /** The stack still holds the calls that were stopped, so this runs as if the innermost had called it. */
  private lastPrinted(): NodeOutput['printed'] {
    this.quickJS.refuel(2 * SPARE_FUEL);
    this.words[this.runtime / 4 + RUNTIME.allocatedBytes] = 0;
    this.words[this.runtime / 4 + RUNTIME.collectAtBytes] = LIMITS.memoryMiB * 2 ** 20;
    try {
      return this.collect().printed;
    } catch (error) {
      if (error instanceof Stop) return [];
      throw error;
    }
  }

  /** It takes the value over. The caller drops the result. */
  private command(command: number, value = newValue(this, 0, TAG.integer)): Pointer {
    const name = newValue(this, command, TAG.integer);
    const result = this.call(this.driver, name, value);
    this.drop(name);
    this.drop(value);
    return this.checked(result);
  }

  private checked(result: Pointer): Pointer {
    const thrown = this.quickJS.QTS_ResolveException(this.context, result);
    if (thrown === 0) return result;
    const text = this.call(this.driver, newValue(this, COMMAND.describe, TAG.integer), thrown);
    throw new Uncaught((lengthOf(this, text) < 10_000 && readString(this, text)) || '');
  }

  private drop(value: Pointer): void {
    this.quickJS.QTS_FreeValuePointer(this.context, value);
  }
}

/** The browser's own stack may fill up before the count of calls does. Endless recursion then still ends in the same way. */
const isStackOverflow = (error: unknown): boolean =>
  error instanceof Error && /^(Maximum call stack size exceeded|too much recursion)/.test(error.message);

const WITHOUT_SYSTEM: Readonly<Record<string, string>> = { now: '0', startedAt: '0', random: '0.5' };
