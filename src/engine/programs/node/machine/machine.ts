/** Takes a process from one value to the next. */
import { onceForEach } from '../../../../model/once-for-each.ts';
import type { NodeInput, NodeOutput, NodeSystem } from '../protocol.ts';
import { digestOf } from './digest.ts';
import { DRIVER } from './driver.ts';
import { Endings } from './endings.ts';
import { fieldsOf, fieldsThatMatter, keyOf } from './fields.ts';
import { Journal } from './journal.ts';
import { CREDIT, findKnown, isWorthAFingerprint, withEntry, withKnown } from './known.ts';
import { type Entry, type KnownAnswer, lastPointOf, type NodeMemory, type Recording, sizeOf } from './memory.ts';
import { NO_OUTPUT } from './output.ts';
import { pagesOf } from './pages.ts';
import type { Guest, Ran, Runner } from './runner.ts';
import { Swapper } from './swapper.ts';

export interface Advanced {
  readonly memory: NodeMemory;
  readonly output: NodeOutput;
  /** The interpreter's work. A known answer takes none. */
  readonly steps: number;
}

/** An input that the interpreter has just run. */
interface Run extends Ran {
  readonly input: NodeInput;
  /** The input as JSON. */
  readonly text: string;
  readonly journal: Journal;
}

/** A tail becomes pages when it reaches any of these, which bound the time of a replay and the size of a snapshot. */
const LONGEST_TAIL = { entries: 100, steps: 150_000_000, characters: 2_000_000 } as const;

/** Each package in the base costs a replay. */
const MOST_PRELOADED = 8;
/** For copies of the memory of processes that are waiting for their turn. */
const CACHE_MIB = 144;

const outputOf = onceForEach((known: KnownAnswer): NodeOutput => JSON.parse(known.output));

/** Abandons an input, so that it can begin again from a base with this package. */
class PackageWanted extends Error {}

export class Machine {
  private readonly guest: Guest;
  private readonly cacheMiB: number;
  private readonly endings = new Endings();
  private swapper: Swapper | undefined;
  private knownBuild: string | undefined;

  constructor(guest: Guest, cacheMiB = CACHE_MIB) {
    this.guest = guest;
    this.cacheMiB = cacheMiB;
  }

  get build(): string {
    this.knownBuild ??= digestOf(DRIVER, this.guest.layer);
    return this.knownBuild;
  }

  advance(memory: NodeMemory | undefined, input: NodeInput, system: NodeSystem): Advanced {
    if (memory === undefined) return this.run(this.unstarted([], system.now()), input, system);
    if (memory.exitCode !== undefined) return { memory, output: { ...NO_OUTPUT, exitCode: memory.exitCode }, steps: 0 };
    const known = findKnown(memory, input, system);
    if (known) {
      const tail = withEntry(memory, known.entry);
      const credit = Math.min(CREDIT.most, memory.credit + CREDIT.perKnownAnswer);
      const isSame = tail === memory.tail && credit === memory.credit;
      return { memory: isSame ? memory : { ...memory, tail, credit }, output: outputOf(known), steps: 0 };
    }
    return this.run(memory, input, system);
  }

  private unstarted(packages: readonly string[], startedAt: number): NodeMemory {
    const origin = { id: digestOf(this.build, ...packages), bytes: 0 };
    return { build: this.build, startedAt, packages, origin, tail: [], known: [], credit: CREDIT.atStart };
  }

  /**
   * Replicas and later versions of an app share the base with its packages, which only running it can name. So a process
   * that asks for one moves to a base that has it, unless it has pages or the input cannot be taken back.
   */
  private run(memory: NodeMemory, input: NodeInput, system: NodeSystem): Advanced {
    const { packages, origin, startedAt } = memory;
    const text = JSON.stringify(input);
    const journal = new Journal(system, startedAt);
    const ending = this.endings.find(memory, text, journal);
    if (ending) return this.after(memory, { input, text, journal, ...ending });
    const onPackage = (id: string): void => {
      const canMove = !origin.pages && !journal.hasWritten && packages.length < MOST_PRELOADED;
      if (canMove && !packages.includes(id)) throw new PackageWanted(id);
    };
    this.swapper ??= new Swapper(this.guest, this.cacheMiB);
    this.swapper.load(memory);
    try {
      const ran = this.swapper.runner.run(text, journal, onPackage);
      this.endings.note(memory, text, journal, ran);
      return this.after(memory, { input, text, journal, ...ran });
    } catch (error) {
      if (!(error instanceof PackageWanted)) throw error;
      return this.run(withTailOf(memory, this.unstarted([...packages, error.message], startedAt)), input, system);
    }
  }

  /** The value of the process in the interpreter, which has just run an input. */
  private after(before: NodeMemory, run: Run): Advanced {
    const { journal, output, steps } = run;
    const { exitCode } = output;
    if (exitCode !== undefined) {
      const memory = { ...before, origin: { id: '', bytes: 0 }, tail: [], known: [], exitCode };
      return { memory, output, steps };
    }
    const swapper = this.swapper as Swapper;
    const { runner } = swapper;
    const hasStarted = before.tail.length > 0 || before.origin.pages !== undefined;
    const isExamined = hasStarted && isWorthAFingerprint(before, journal.answers);
    const memory = (isExamined ? examined : recorded)(before, runner, run);
    // A process that is back in an earlier state continues from that one's memory, and not from the interpreter's.
    if (memory.tail.length <= before.tail.length) return { memory, output, steps };
    const renewed = isLong(memory.tail) ? renew(memory, swapper) : memory;
    swapper.hold(lastPointOf(renewed).id);
    return { memory: renewed, output, steps };
  }
}

/** Fingerprints do not hold on another base. */
function withTailOf({ tail }: NodeMemory, unstarted: NodeMemory): NodeMemory {
  let memory = unstarted;
  for (const { input, answers, steps, bytes } of tail)
    memory = { ...memory, tail: withEntry(memory, { input, answers, steps, bytes }) };
  return memory;
}

function recordingOf({ text, journal, steps }: Run, runner: Runner): Recording {
  return { input: text, answers: journal.answers, steps, bytes: runner.usedBytes };
}

function recorded(before: NodeMemory, runner: Runner, run: Run): NodeMemory {
  const credit = Math.min(CREDIT.most, before.credit + CREDIT.perRun);
  return { ...before, tail: withEntry(before, recordingOf(run, runner)), credit };
}

/** Also takes a fingerprint, and learns the answer if the state before had one too. */
function examined(before: NodeMemory, runner: Runner, run: Run): NodeMemory {
  const all = fieldsOf(run.input);
  runner.tidy();
  const { fingerprint, kept } = runner.examine(Object.values(all));
  const entry = { ...recordingOf(run, runner), fingerprint };
  const fields = fieldsThatMatter(all, run.journal.fieldsRead, kept);
  return {
    ...before,
    tail: withEntry(before, entry),
    known: withKnown(before, { key: keyOf(run.input), fields, entry, output: JSON.stringify(run.output) }),
    credit: before.credit - CREDIT.perFingerprint,
  };
}

function isLong(tail: readonly Entry[]): boolean {
  return (
    tail.length >= LONGEST_TAIL.entries ||
    tail.reduce((sum, { steps }) => sum + steps, 0) >= LONGEST_TAIL.steps ||
    tail.reduce((sum, entry) => sum + sizeOf(entry), 0) >= LONGEST_TAIL.characters
  );
}

/** Turns the tail into pages. */
function renew(memory: NodeMemory, swapper: Swapper): NodeMemory {
  const { runner } = swapper;
  const { id, fingerprint } = lastPointOf(memory);
  runner.tidy();
  const origin = {
    id: digestOf(id),
    bytes: runner.usedBytes,
    pages: pagesOf(runner.view(), swapper.baseOf(memory.packages)),
    ...(fingerprint !== undefined && { fingerprint }),
  };
  return { ...memory, origin, tail: [] };
}
