import { withoutDrafts } from '../../kernel/draft.ts';
import { Failure } from './failure.ts';
import type { Progress, Recorded, ShellWait } from './state.ts';
import type { Io, Outcome, Program, Run } from './world.ts';

/** A program that has come to a wait. */
export interface Waiting {
  readonly wait: ShellWait;
  readonly progress: Progress;
}

/** A generator in the middle of its work, and what stands between it and the shell. */
interface Live {
  readonly run: Run;
  readonly recorder: Recorder;
}

/**
 * Generators are no part of the cluster's value. Where one is missing, in a cluster that was restored or copied, the
 * program runs anew and is told again all that it was told so far.
 */
const live = new WeakMap<Progress, Live>();

const waits = (program: Program): boolean => Reflect.get(program, Symbol.toStringTag) === 'GeneratorFunction';

/** Runs a program until it ends or waits. */
export function startProgram(program: Program, argv: readonly string[], io: Io): Outcome | Waiting {
  if (!waits(program)) return program(argv, io) as Outcome;
  const recorder = new Recorder(io);
  const { carried } = io;
  return takeTurn(
    { run: program(argv, recorder.io) as Run, recorder },
    { turns: [], ...(carried !== undefined && { carried }) },
  );
}

/** Goes on with a program that has waited; `find` is asked only if it has to be replayed. */
export function resumeProgram(
  find: () => Program,
  argv: readonly string[],
  io: Io,
  progress: Progress,
  reply: unknown,
): Outcome | Waiting {
  // Another cluster that was at the same place may have taken the generator by now.
  const found = live.get(progress) ?? replayed(find(), argv, io, progress);
  live.delete(progress);
  found.recorder.real = io;
  return takeTurn(found, progress, reply);
}

function takeTurn({ run, recorder }: Live, before: Progress, reply?: unknown): Outcome | Waiting {
  recorder.recorded = [reply === undefined ? {} : { value: reply }];
  const { done, value } = run.next(reply);
  if (done) return value;
  // Frozen, so that storing it does not search all earlier turns for drafts again.
  const progress = Object.freeze({ ...before, turns: [...before.turns, withoutDrafts(recorder.recorded)] });
  live.set(progress, { run, recorder });
  return { wait: 'ask' in value ? { for: 'call', call: value } : value, progress };
}

function replayed(program: Program, argv: readonly string[], io: Io, { turns }: Progress): Live {
  const recorder = new Recorder(io);
  const run = program(argv, recorder.io) as Run;
  for (const turn of turns) {
    recorder.replay = turn.values();
    run.next(recorder.replay.next().value?.value);
  }
  recorder.replay = undefined;
  return { run, recorder };
}

/** Gives a program an `Io` that records every value that it reads or gets from a call, or plays the record back. */
class Recorder {
  recorded: Recorded[] = [];
  replay: Iterator<Recorded, undefined> | undefined;
  readonly io: Io;

  constructor(public real: Io) {
    const world = this.watched(() => this.real.world);
    this.io = this.watched(() => this.real, { world });
  }

  private watched<T extends object>(source: () => T, fixed: object = {}): T {
    return new Proxy(fixed, {
      get: (_target, key) => {
        if (Object.hasOwn(fixed, key)) return Reflect.get(fixed, key);
        const member: unknown = Reflect.get(source(), key);
        if (typeof member !== 'function') return this.record(() => member);
        return (...args: unknown[]) =>
          this.record(() => Reflect.apply(Reflect.get(source(), key) as typeof member, undefined, args));
      },
    }) as T;
  }

  private record(get: () => unknown): unknown {
    if (this.replay) {
      const { value, failure } = this.replay.next().value ?? {};
      if (failure) throw new Failure(...failure);
      return value;
    }
    try {
      const value = get();
      this.recorded.push(value === undefined ? {} : { value });
      return value;
    } catch (error) {
      if (error instanceof Failure) this.recorded.push({ failure: [error.message, error.code] });
      throw error;
    }
  }
}
