import { assumeOutput, complaintOf, NotModelled, SUCCEEDS } from './assumptions.ts';
import { Failure, InputPending } from './failure.ts';
import { signalJob } from './jobs.ts';
import type { Machine } from './machine.ts';
import { type Cleanup, isLastCommand, nothingFollows } from './state.ts';
import { NOWHERE } from './streams.ts';
import type { Io } from './world.ts';

const MISSED_KEPT = 20;

/** What a command sees of the shell that runs it. */
export function ioOf(m: Machine, cleanup?: Cleanup, carried?: unknown): Io {
  const { s, streams, world } = m;
  return {
    world,
    carried,
    isLast: () => cleanup?.exits === true || (s.frames[0]?.pc !== 0 && nothingFollows(s)),
    pids: () => ({ own: s.pid !== world.pid || isLastCommand(s, cleanup) ? s.pid : s.lastPid + 1, shell: s.pid }),
    isLogged: () => streams.outs[1] === 'log' && streams.outs[2] === 'log',
    status: s.status,
    env: () => s.exported.filter((name) => name in s.vars).map((name) => `${name}=${s.vars[name]}`),
    get: (name) => m.get(name),
    set: (name, value) => m.set(name, value),
    out: (text) => streams.write(m.charged(text)),
    err: (line) => streams.writeError(line),
    errText: (text) => streams.writeErrorText(text),
    path: (path) => streams.absolute(path),
    cwd: s.cwd,
    isPiped: s.inputs.length > 0,
    isCaptured: streams.outs[1] !== 'log',
    isDiscarded: streams.outs[1] === NOWHERE,
    input: () => {
      if (world.hasOpenPipe && s.inputs.length === 0 && s.pid === world.pid) throw new InputPending();
      return streams.input;
    },
    setInput: (text) => {
      streams.input = text;
    },
    spend: (steps) => {
      m.steps += steps;
    },
    missOutput: (unknown) => {
      s.missed = [...(s.missed ?? []), unknown].slice(-MISSED_KEPT);
    },
    signalJob: (target, signal) => signalJob(s, target, signal),
  };
}

/** Runs a command; if it fails, says why after its name. */
export function attempt<T>(name: string, io: Io, run: () => T): T | number {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    if (error instanceof NotModelled && io.world.assume) {
      assumeOutput(io, error.unknown, SUCCEEDS);
      return 0;
    }
    io.err(complaintOf(name, error));
    return error.code;
  }
}
