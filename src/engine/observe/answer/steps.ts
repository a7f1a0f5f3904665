/** Takes the steps of a change in a copy of the cluster. */
import type { Act, Outcome } from '../../../model/protocol/act.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import { perform } from '../../inputs/acts/acts.ts';
import type { Position } from '../../inputs/event-loop.ts';
import { budgetIn } from '../happenings/evictions.ts';
import type { Write } from '../happenings/happening.ts';
import { ranLinesIn } from '../ran-lines.ts';
import { truthOf } from './conditions.ts';
import type { Look } from './look.ts';
import { startsDeletion } from './objects.ts';
import { clauseOf, Phase } from './phase.ts';
import type { Onlooker, Recording } from './recording.ts';

/** A command line, an act, or an act of a run with its place there. */
export type Step = string | Act | (Position & { readonly input: Act });

/** What has become of a step. */
export interface Taken {
  readonly at: number;
  readonly endedAt: number;
  readonly isCommand: boolean;
  readonly error?: string | undefined;
  /** A command that had not ended when the copy stopped waiting. */
  readonly hangs?: boolean;
  readonly terminal?: string;
  /** It has changed the cluster, or may have. */
  readonly hasWritten: boolean;
}

/** Every client gives up before. */
const ACT_PATIENCE_MS = 120_000;
/** Longer than a rollout's deadline, for which `kubectl rollout status` waits. */
const COMMAND_PATIENCE_MS = 660_000;
/** So much time lies between faults that begin together. */
const TOGETHER_MS = 100;
const SLEEP = /^\s*sleep\s+(\d+(?:\.\d+)?)([smh]?)\s*$/;
const IGNORES_FAILURE = /\|\|\s*(true|:)\s*$/;
const UNIT_MS: Readonly<Record<string, number>> = { '': 1_000, s: 1_000, m: 60_000, h: 3_600_000 };
/** Acts that concern only the laptop or the simulated users. */
const OUTSIDE: ReadonlySet<Act['act']> = new Set(['copyFiles', 'saveFile', 'stopAsking', 'allowWebhooks']);

/**
 * A step is taken when the cluster has come to rest after the one before. A `sleep` between two steps replaces that
 * wait, and faults in a row begin together.
 */
export function* takeSteps(
  recording: Recording,
  steps: readonly Step[],
  onlooker?: Onlooker,
): Generator<void, Taken[]> {
  const taken: Taken[] = [];
  for (const [i, step] of steps.entries()) {
    const previous = steps[i - 1];
    const sleepMs = sleepOf(step);
    if (sleepMs !== undefined) {
      yield* recording.pass(recording.copy.now + sleepMs);
      continue;
    }
    if (isRecorded(step)) {
      taken.push(yield* replay(recording, steps.filter(isRecorded), onlooker));
      break;
    }
    if (isFault(previous) && isFault(step)) yield* recording.pass(recording.copy.now + TOGETHER_MS);
    else if (previous !== undefined) {
      if (sleepOf(previous) === undefined && taken.at(-1)?.hasWritten) yield* recording.pause();
      if (taken.length > 0) yield* recording.look();
    }
    recording.noteStep();
    taken.push(yield* finish(recording, [begin(recording, typeof step === 'string' ? typed(recording, step) : step)]));
  }
  return taken;
}

function sleepOf(step: Step): number | undefined {
  const [, amount, unit = ''] = (typeof step === 'string' && SLEEP.exec(step)) || [];
  return amount === undefined ? undefined : Number(amount) * (UNIT_MS[unit] as number);
}

type Recorded = Extract<Step, Position>;

const isRecorded = (step: Step): step is Recorded => typeof step === 'object' && !('act' in step);

/** It only starts users, or lets time pass. */
export const isOfUsers = (step: Step): boolean =>
  typeof step === 'string' ? sleepOf(step) !== undefined : (isRecorded(step) ? step.input : step).act === 'ask';

const isFault = (step: Step | undefined): boolean => typeof step === 'object' && 'act' in step && step.act === 'inject';

/** The line is typed at the first terminal, or at a new one like it if a command still runs there. */
function typed({ copy }: Recording, line: string): Act {
  const { waitsFor, all } = copy.terminal('1', Number.MAX_SAFE_INTEGER);
  const text = `${line}\n`;
  if (waitsFor === 'command' || !all.includes('1')) return { act: 'type', terminal: '1', text };
  return { act: 'type', terminal: `what-if-${all.length}`, text, inherits: '1' };
}

/** The acts of one action of a run are entered where they were, so the copy goes exactly as the run does. */
function* replay(recording: Recording, steps: readonly Recorded[], onlooker?: Onlooker): Generator<void, Taken> {
  const { copy } = recording;
  const begun: Begun[] = [];
  for (const step of steps) {
    yield* recording.pass(step.at, () => copy.kernel.delivered >= step.after);
    copy.advanceToPosition(step);
    recording.noteStep();
    begun.push(begin(recording, step.input));
  }
  if (onlooker) recording.admit(onlooker);
  return yield* finish(recording, begun);
}

interface Begun {
  readonly act: Act;
  readonly at: number;
  /** How much its terminal had shown before. */
  readonly shown: number;
  outcome(): Outcome | undefined;
}

function begin(recording: Recording, act: Act): Begun {
  const { copy } = recording;
  const shown = 'terminal' in act ? copy.terminal(act.terminal, Number.MAX_SAFE_INTEGER).from : 0;
  const started = perform(copy, act);
  if (act.act === 'ask' || act.act === 'stopAsking') recording.recountUsers();
  let outcome = typeof started === 'function' ? undefined : started;
  const poll = (): Outcome | undefined => {
    if (typeof started === 'function') outcome ??= started(recording.copy);
    return outcome;
  };
  return { act, at: copy.now, shown, outcome: poll };
}

function* finish(recording: Recording, begun: readonly Begun[]): Generator<void, Taken> {
  const [{ act, at, shown }] = begun as [Begun];
  yield* recording.pass(recording.copy.now + ACT_PATIENCE_MS, () => begun.filter((one) => !one.outcome()).length === 0);
  const error = begun.map((one) => errorOf(one.outcome())).find(Boolean);
  if (act.act !== 'type' || error !== undefined) {
    const isPartlyDone = recording.writes.some((write) => write.isByUser && write.at >= at);
    const hasWritten = isPartlyDone || begun.some((one) => !OUTSIDE.has(one.act.act) && !errorOf(one.outcome()));
    return { at, endedAt: recording.copy.now, isCommand: false, error, hasWritten };
  }
  const { terminal } = act;
  const hasEnded = (): boolean => {
    const { waitsFor, from, hasUnread, isClosed, download } = recording.copy.terminal(
      terminal,
      Number.MAX_SAFE_INTEGER,
    );
    return from > shown && !hasUnread && (waitsFor !== 'nothing' || isClosed || download !== undefined);
  };
  const lines = () => ranLinesIn(recording.copy.kernel, terminal).filter(({ outputFrom }) => outputFrom > shown);
  const hasWritten = (): boolean =>
    lines().some(({ access }) => access.writes.some((place) => place !== 'laptop' && place !== 'shell'));
  yield* recording.pass(recording.copy.now + ACT_PATIENCE_MS, hasEnded);
  if (hasWritten()) yield* recording.pass(at + COMMAND_PATIENCE_MS, hasEnded);
  const { waitsFor, status, isClosed } = recording.copy.terminal(terminal, Number.MAX_SAFE_INTEGER);
  const hangs = waitsFor !== 'command' && !isClosed;
  const failed = lines().flatMap(({ commands }) => commands.filter((one) => one.status !== 0 && one.errors !== ''));
  const why = mainLineOf(failed.at(-1)?.errors ?? '') ?? `exit status ${status}`;
  const hasFailed = !hangs && (status !== 0 || (failed.length > 0 && IGNORES_FAILURE.test(act.text)));
  return {
    at,
    endedAt: recording.copy.now,
    isCommand: true,
    error: hasFailed ? why : undefined,
    hangs,
    terminal,
    hasWritten: hasWritten(),
  };
}

const errorOf = ({ error, results = [] }: Outcome = {}): string | undefined =>
  error?.message ?? results.find(({ verb }) => verb === 'failed')?.status?.message;

/** kubectl may warn and log before it gives its error, and lists several reasons on lines of their own. */
function mainLineOf(errors: string): string | undefined {
  const lines = errors.split('\n').filter((line) => line.trim() !== '' && !/^(Warning:|[EWI]\d{4} )/.test(line));
  const first = Math.max(
    0,
    lines.findIndex((line) => /^error/i.test(line)),
  );
  const [line, next] = lines.slice(first);
  return line?.trimEnd().endsWith(':') && next ? `${line.trimEnd()} ${next.replace(/^\* /, '')}` : line;
}

/** What is to be said of the steps themselves. */
export function clausesOfSteps(whole: Phase, taken: readonly Taken[]): Clause[] {
  const { recording } = whole;
  const blocked = recording.looks.toReversed().flatMap((look) => blockedDrainOf(recording, look, taken));
  if (blocked[0] !== undefined) return [blocked[0]];
  const about = { objects: [], messages: [] } as const;
  return taken
    .flatMap(({ error, hangs, terminal = '', isCommand, hasWritten, endedAt: at }): Clause | [] => {
      if (error !== undefined)
        return { ...about, at, weight: 'refusal', fact: { say: 'step-refused', message: error, isCommand } };
      // A later step may have let it finish.
      if (!hangs || recording.copy.terminal(terminal, Number.MAX_SAFE_INTEGER).waitsFor === 'command') return [];
      return { ...about, at, weight: hasWritten ? 'decisive' : 'notable', fact: { say: 'step-hangs' } };
    })
    .flatMap((clause) => truthOf(clause, whole));
}

/** The pods that a budget has kept from being evicted, and that are still there at that moment. */
function blockedDrainOf(recording: Recording, look: Look, taken: readonly Taken[]): Clause[] {
  const held = recording.noted.filter(({ what, key = '', delivered }) => {
    if (what !== 'eviction-refused') return false;
    const isEnd = (write: Write): boolean =>
      write.key === key && write.delivered > delivered && write.delivered <= look.delivered && startsDeletion(write);
    return delivered <= look.delivered && look.objects.has(key) && !recording.writes.some(isEnd);
  });
  const [refusal] = held;
  if (refusal === undefined) return [];
  const pods = [...new Set(held.map(({ key = '' }) => key))];
  const hangs = taken.some(
    (one) =>
      one.at <= refusal.at &&
      refusal.at <= one.endedAt &&
      (one.hangs || (one.isCommand && /drain|evict/.test(one.error ?? ''))),
  );
  const fact = { say: 'eviction-refused', budget: budgetIn(refusal).budget, count: pods.length, hangs } as const;
  return truthOf(clauseOf(fact, 'decisive', [refusal], pods), new Phase(recording, recording.start, look));
}
