/**
 * Runs a stranger's JavaScript as a pure function. The interpreter's memory is put back to the same image before each
 * run, and work is counted in turns of the interpreter's own loops, so a run ends alike on every machine.
 * @translate notes
 */
import { fromUtf8 } from '../../../../../model/text/utf8.ts';
import { copyOf, Interpreter, type MemoryImage, Stop } from '../../../../os/javascript/interpreter.ts';
import type { Pointer } from '../../../../os/javascript/quickjs.ts';
import { encoded } from './encode.ts';
import { BASE64_CALLS } from './globals/base64.ts';
import { type Job, LIMITS, type Printed, type Ran } from './job.ts';
import { PRELUDE } from './prelude.ts';

const FILE = 'controller.js';
const STRICT = 8;
/** QuickJS stops between two instructions, and can then name the line. Inside a built-in function only this stops it. */
const SPARE_FUEL = LIMITS.steps / 2;

const TOO_LONG = `the code was stopped after ${LIMITS.steps / 1e6} million steps; look for a loop that never ends`;
const TOO_DEEP = 'the stack is full; look for a function that calls itself for ever';
const TOO_MUCH = `the code needs more than ${LIMITS.memoryMiB} MiB of memory`;
const TOO_LARGE = `the result is larger than ${LIMITS.resultKiB} KiB`;

const MOST_IMAGES = 4;

/** All that a run continues from. */
interface Image extends MemoryImage {
  readonly fuel: number;
  readonly printed: readonly Printed[];
}

let sandbox: Sandbox | undefined;

export function run(job: Job): Ran {
  sandbox ??= new Sandbox();
  return sandbox.run(job);
}

class Sandbox extends Interpreter {
  private readonly command: Pointer;
  private readonly empty: Image;
  /** Only a cache: the memory after the top level of a code, which is the same each time unless it reads the clock. */
  private readonly evaluated = new Map<string, Image>();
  private now = 0;
  private hasReadClock = false;
  private isOutOfMemory = false;
  private printed: Printed[] = [];
  private result = '';

  constructor() {
    super(LIMITS, { tooLong: TOO_LONG, tooDeep: TOO_DEEP, tooMuch: TOO_MUCH });
    const { quickJS } = this;
    quickJS.refuel(LIMITS.steps + SPARE_FUEL);
    quickJS.QTS_RuntimeEnableInterruptHandler(this.runtime);
    const emit = quickJS.QTS_NewFunction(this.context, this.write('emit'), 2, 0, 1);
    this.command = this.call(this.evaluate(PRELUDE, 'prelude', STRICT), emit);
    quickJS.refuel(LIMITS.steps + SPARE_FUEL);
    this.empty = this.image();
  }

  run({ code, request, now, seed }: Job): Ran {
    const { quickJS, context } = this;
    const known = this.evaluated.get(code);
    this.restore(known ?? this.empty);
    this.now = now;
    const { printed } = this;
    try {
      const thrown = (known ? 0 : this.load(code)) || quickJS.QTS_ResolveException(context, this.start(seed, request));
      const steps = LIMITS.steps + SPARE_FUEL - quickJS.fuelLeft();
      return thrown ? { printed, steps, error: this.explain(thrown) } : { printed, steps, value: this.answer() };
    } catch (error) {
      if (!(error instanceof Stop)) throw error;
      return { printed, steps: LIMITS.steps, error: { text: this.isOutOfMemory ? TOO_MUCH : error.message } };
    }
  }

  protected override readClock(): number {
    this.hasReadClock = true;
    return this.now;
  }

  protected override shouldInterrupt(): boolean {
    return this.isOutOfSteps;
  }

  /** The code gets an exception, whose stack names the line. */
  protected override runOutOfMemory(): void {
    this.isOutOfMemory = true;
  }

  private image(): Image {
    return { ...copyOf(this.viewMemory(this.heapEnd)), fuel: this.quickJS.fuelLeft(), printed: [...this.printed] };
  }

  private restore(image: Image): void {
    const { fuel, printed } = image;
    this.bytes.fill(0, this.heapStart, this.heapEnd);
    this.restoreMemory(image);
    this.quickJS.refuel(fuel);
    this.printed = [...printed];
    this.isOutOfMemory = false;
    this.hasReadClock = false;
  }

  /** Runs the top level of the code, and returns what it threw. */
  private load(code: string): Pointer {
    const thrown = this.quickJS.QTS_ResolveException(this.context, this.evaluate(code, FILE, STRICT));
    this.clearStack();
    if (thrown || this.hasReadClock || this.isOutOfMemory) return thrown;
    if (this.evaluated.size === MOST_IMAGES) this.evaluated.clear();
    this.evaluated.set(code, this.image());
    return 0;
  }

  private start(seed: number, request: object | undefined): Pointer {
    const { quickJS, context } = this;
    // Reading the request is not the code's work. The size of the memory bounds it.
    const fuel = quickJS.fuelLeft();
    quickJS.refuel(2 ** 30);
    const [head, body] = encoded([seed, request]);
    const buffer = quickJS.QTS_NewArrayBuffer(context, this.copy(head, body), head.length + body.length);
    const input = quickJS.QTS_bjson_decode(context, buffer);
    if (quickJS.QTS_ResolveException(context, input)) throw new Stop(TOO_DEEP);
    quickJS.refuel(fuel);
    return this.ask(request ? 'call' : 'describe', input);
  }

  private get isOutOfSteps(): boolean {
    return this.quickJS.fuelLeft() < SPARE_FUEL;
  }

  private explain(thrown: Pointer): Printed {
    const { isOutOfSteps } = this;
    this.quickJS.refuel(2 * SPARE_FUEL);
    this.result = '';
    this.ask('explain', thrown);
    const { text = 'the code threw a value that cannot be printed', stack = '' } = (this.answer() ?? {}) as {
      text?: string;
      stack?: string;
    };
    const line = lineIn(String(stack));
    if (this.isOutOfMemory || text === 'InternalError: string too long') return { text: TOO_MUCH, line };
    if (isOutOfSteps) return { text: TOO_LONG, line };
    return { text: /^\w+: stack overflow$/.test(text) ? TOO_DEEP : String(text), line };
  }

  private answer(): unknown {
    try {
      return (JSON.parse(this.result) as { value?: unknown }).value;
    } catch {
      return undefined;
    }
  }

  /** The sandbox calls `emit(channel, text)`. A value takes eight bytes. */
  protected override answerCall(_count: number, values: Pointer): Pointer {
    const { printed } = this;
    const channel = this.read(values);
    if (channel === 'btoa' || channel === 'atob') {
      const text = JSON.parse(this.read(values + 8, this.bytes.length)) as string;
      return this.string(JSON.stringify(BASE64_CALLS[channel](text)));
    }
    if (channel === 'result') this.result = this.read(values + 8);
    else if (printed.length < LIMITS.logLines) {
      const [stack = '', ...rest] = this.read(values + 8).split('\n>');
      printed.push({ text: rest.join('\n>').slice(0, LIMITS.logLineLength), line: lineIn(stack) });
    } else if (printed.length === LIMITS.logLines)
      printed.push({ text: `(only the first ${LIMITS.logLines} lines of a run are logged)` });
    return 0;
  }

  private ask(command: string, value = this.quickJS.QTS_GetUndefined()): Pointer {
    this.result = '';
    return this.call(this.command, this.string(command), value);
  }

  private string(text: string): Pointer {
    return this.quickJS.QTS_NewString(this.context, this.write(text));
  }

  private read(value: Pointer, mostBytes = LIMITS.resultKiB * 1024): string {
    const at = this.quickJS.QTS_GetString(this.context, value);
    if (at === 0) throw new Stop(TOO_MUCH);
    const end = this.bytes.indexOf(0, at);
    if (end - at > mostBytes) throw new Stop(TOO_LARGE);
    return fromUtf8(this.bytes.subarray(at, end));
  }
}

/** The innermost line of the user's code in a stack trace. */
function lineIn(stack: string): number | undefined {
  const line = /controller\.js:(\d{1,6})/.exec(stack)?.[1];
  return line === undefined ? undefined : Number(line);
}
