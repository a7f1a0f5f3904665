import { Failure } from '../shell/failure.ts';
import type { Said } from '../shell/world.ts';
import type { Ask, Invocation, Programs, Run } from './program.ts';
import type { Laptop, Process } from './state.ts';

/** What a program did until it had to wait, or until it ended. */
export interface Turn {
  readonly said: readonly Said[];
  readonly ask?: Ask;
  readonly code?: number;
}

/** A generator that waits for an answer, and its voice. */
interface Awake {
  readonly run: Run;
  readonly voice: Voice;
}

/**
 * Generators by the last thing that they were told. They are no part of the cluster: where one is missing, in a cluster
 * that was restored or that goes on from a moment, the program runs anew with the answers that it was given so far.
 */
const awake = new WeakMap<object, Awake>();

/** Begins a process, or gives it the answer that it waits for. */
export function goOn(laptop: Laptop, programs: Programs, id: string, now: number, reply?: unknown): Turn {
  const process = laptop.processes.get(id) as Process;
  const { run, voice } = process.ask === undefined ? begin(programs, process) : wake(laptop, programs, id, process);
  let place: object = process.argv;
  let { told } = process;
  if (process.ask !== undefined) {
    const row = { reply, at: now };
    laptop.told.set(`${id} ${told++}`, row);
    place = row;
  }
  voice.at = now;
  const { value, done, failed } = move(run, process.ask === undefined, reply);
  const said = voice.take();
  if (failed !== undefined) return { said: [...said, { to: 'err', text: failed }], code: 2 };
  if (done) return { said, code: value as number };
  laptop.processes.set(id, { ...process, told, ask: value as Ask });
  awake.set(place, { run, voice });
  return { said, ask: value as Ask };
}

/** Takes a process that has ended from the books. */
export function forget(laptop: Laptop, id: string): void {
  const process = laptop.processes.delete(id);
  for (let n = 0; n < (process?.told ?? 0); n++) laptop.told.delete(`${id} ${n}`);
}

/** A program that breaks prints why and ends, as in Go; the cluster goes on. */
function move(run: Run, isFirst: boolean, reply: unknown): { value?: unknown; done?: boolean; failed?: string } {
  try {
    return isFirst ? run.next() : run.next(reply);
  } catch (error) {
    if (error instanceof Failure) return { failed: `${error.message}\n` };
    return { failed: `panic: ${error instanceof Error ? error.message : String(error)}\n` };
  }
}

function begin(programs: Programs, process: Process): Awake {
  const voice = new Voice(process);
  const program = programs[process.argv[0] as string];
  if (program === undefined) throw new Error(`${process.argv[0]} is no program`);
  return { run: program(voice), voice };
}

function wake(laptop: Laptop, programs: Programs, id: string, process: Process): Awake {
  const place = process.told === 0 ? process.argv : (laptop.told.get(`${id} ${process.told - 1}`) as object);
  const found = awake.get(place);
  // Another cluster that was at the same place may have it by now.
  if (found !== undefined && awake.delete(place)) return found;
  const again = begin(programs, process);
  again.run.next();
  for (let n = 0; n < process.told; n++) {
    const told = laptop.told.get(`${id} ${n}`);
    again.voice.at = told?.at ?? 0;
    again.run.next(told?.reply);
  }
  again.voice.take();
  return again;
}

/** What a program knows, and what it says until somebody listens. */
class Voice implements Invocation {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly input: string | undefined;
  readonly isSeen: boolean;
  readonly host: string | undefined;
  readonly size: Process['size'];
  at: number;
  private said: { to: Said['to']; text: string }[] = [];

  constructor({ argv, env, cwd, input, isSeen, host, size, startedAt }: Process) {
    this.host = host;
    this.size = size;
    this.isSeen = isSeen;
    this.argv = argv;
    this.env = env;
    this.cwd = cwd;
    this.input = input;
    this.at = startedAt;
  }

  now(): number {
    return this.at;
  }

  out(text: string): void {
    this.say('out', text);
  }

  err(text: string): void {
    this.say('err', text);
  }

  take(): readonly Said[] {
    const { said } = this;
    this.said = [];
    return said;
  }

  private say(to: Said['to'], text: string): void {
    const last = this.said.at(-1);
    if (last?.to === to) last.text += text;
    else if (text !== '') this.said.push({ to, text });
  }
}
