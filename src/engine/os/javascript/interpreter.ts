/**
 * What operators and Node.js apps share: a QuickJS with one context, in a memory that can be copied and put back. Work is
 * counted in turns of the interpreter's own loops, so code ends at the same step on every machine.
 */
import { utf8 } from '../../../model/text/utf8.ts';
import { instantiate, type Pointer, type QuickJS } from './quickjs.ts';

/** The build's layout of memory: constants and variables, then a stack of 5 MiB, then the heap. */
const STACK_BYTES = 5 * 2 ** 20;
const BYTES_BEFORE_HEAP = 6 * 2 ** 20;

/** Thrown through the interpreter, whose state is of no further use. Its message is for the user. */
export class Stop extends Error {}

export interface Sizes {
  readonly memoryMiB: number;
  readonly stackKiB: number;
}

/** The message of the `Stop` for each limit. */
export interface Reasons {
  readonly tooLong: string;
  readonly tooDeep: string;
  readonly tooMuch: string;
}

/** The memory between two calls, when the stack is empty. */
export interface MemoryImage {
  readonly statics: Uint8Array;
  readonly heap: Uint8Array;
}

export const copyOf = ({ statics, heap }: MemoryImage): MemoryImage => ({
  statics: statics.slice(),
  heap: heap.slice(),
});

export abstract class Interpreter {
  readonly bytes: Uint8Array;
  readonly words: Int32Array;
  readonly quickJS: QuickJS;
  readonly runtime: Pointer;
  readonly context: Pointer;
  /** It is also the top of the stack, which grows downwards. */
  readonly heapStart: Pointer;
  /** The index of the word that says where the heap ends. */
  private readonly heapEndIndex: number;
  private readonly sizes: Sizes;
  private readonly reasons: Reasons;

  constructor(sizes: Sizes, reasons: Reasons) {
    const stop = (why: string) => (): never => {
      throw new Stop(why);
    };
    const buffer = new ArrayBuffer(BYTES_BEFORE_HEAP + sizes.memoryMiB * 2 ** 20);
    this.sizes = sizes;
    this.reasons = reasons;
    this.bytes = new Uint8Array(buffer);
    this.words = new Int32Array(buffer);
    const quickJS = instantiate({
      memory: { buffer },
      callFunction: (_context, _self, count, values) => this.answerCall(count, values),
      shouldInterrupt: () => (this.shouldInterrupt() ? 1 : 0),
      // QuickJS reads the clock while it makes the context.
      now: () => (this.context ? this.readClock() : 0),
      // The time zone is UTC: of all fields, QuickJS reads only the offset.
      localTime: (_low, _high, at) => void this.words.fill(0, at / 4, at / 4 + 10),
      growMemory: () => {
        this.runOutOfMemory();
        return 0;
      },
      outOfFuel: stop(reasons.tooLong),
      tooDeep: stop(reasons.tooDeep),
      abort: stop(reasons.tooMuch),
      assertFailed: stop(reasons.tooMuch),
    });
    this.quickJS = quickJS;
    quickJS.refuel(2 ** 30);
    this.heapStart = quickJS.stackSave();
    this.heapEndIndex = this.words.indexOf(this.heapStart);
    quickJS.initialize();
    this.runtime = quickJS.QTS_NewRuntime();
    quickJS.QTS_RuntimeSetMaxStackSize(this.runtime, sizes.stackKiB * 1024);
    this.context = quickJS.QTS_NewContext(this.runtime, 0);
  }

  /** The code has called a function of `QTS_NewFunction`. A value takes eight bytes, and the result 0 is `undefined`. */
  protected abstract answerCall(count: number, values: Pointer): Pointer;
  protected abstract readClock(): number;
  protected abstract shouldInterrupt(): boolean;
  protected abstract runOutOfMemory(): void;

  /** A memory that is put back after each run need not free anything. */
  protected release(_block: Pointer): void {}

  get heapEnd(): Pointer {
    return this.words[this.heapEndIndex] as number;
  }

  /** Views of the memory itself, with the heap up to `end`. */
  viewMemory(end: Pointer): MemoryImage {
    const { bytes, heapStart } = this;
    return { statics: bytes.subarray(0, heapStart - STACK_BYTES), heap: bytes.subarray(heapStart, end) };
  }

  restoreMemory({ statics, heap }: MemoryImage): void {
    this.bytes.set(statics);
    this.bytes.set(heap, this.heapStart);
    this.clearStack();
  }

  /** C copies unset bytes from the stack into the heap, so they must not depend on what has run before. */
  clearStack(): void {
    this.bytes.fill(0, this.heapStart - 2 * this.sizes.stackKiB * 1024, this.heapStart);
    this.quickJS.stackRestore(this.heapStart);
  }

  call(callee: Pointer, ...values: Pointer[]): Pointer {
    const { quickJS } = this;
    const list = this.allocate(4 * values.length);
    this.words.set(values, list / 4);
    const result = quickJS.QTS_Call(this.context, callee, quickJS.QTS_GetUndefined(), values.length, list);
    this.release(list);
    return result;
  }

  evaluate(code: string, file: string, flags: number): Pointer {
    const bytes = utf8(code);
    const text = this.copy(bytes);
    const result = this.quickJS.QTS_Eval(this.context, text, bytes.length, this.write(file), 0, flags);
    this.release(text);
    return result;
  }

  /** As a string of C. */
  write(text: string): Pointer {
    return this.copy(utf8(text));
  }

  copy(bytes: Uint8Array, more: ArrayLike<number> = [0]): Pointer {
    const at = this.allocate(bytes.length + more.length);
    this.bytes.set(bytes, at);
    this.bytes.set(more, at + bytes.length);
    return at;
  }

  allocate(length: number): Pointer {
    const at = this.quickJS.malloc(length);
    if (at === 0) throw new Stop(this.reasons.tooMuch);
    return at;
  }
}
