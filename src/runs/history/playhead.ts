import type { Message, Position, SimulatedCluster } from '../../engine/cluster.ts';
import { nearestTick, type Outcome, type OutcomePoll, perform } from '../../engine/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { Run, RunInput } from '../../model/runs/run.ts';
import { type CommandFailure, endOfCommand, lengthShown } from './command-failure.ts';

/** An input of a run, as it was entered. */
export interface RecordedInput extends RunInput {
  /** Whoever still waits for its outcome. */
  reply?: ((outcome: Outcome) => void) | undefined;
  /** Why the cluster did not do it, or not all of it. */
  refusal?: string | undefined;
  /** Its outcome says that it has changed nothing. */
  isVoid?: boolean;
  /** The error with which a typed command ended. */
  failure?: CommandFailure | undefined;
  /** It was typed while this earlier command ran, and shares its result. */
  during?: RecordedInput;
}

/** An act that is under way. */
export interface Pending {
  readonly input: RecordedInput;
  readonly take: OutcomePoll;
}

/** A typed command that has not ended yet. */
export interface Running {
  readonly input: RecordedInput;
  readonly terminal: string;
  /** How much the terminal had shown before. */
  readonly from: number;
}

/** What has been done in a run, and how far it has come. */
export interface Script {
  readonly inputs: readonly RecordedInput[];
  readonly end: Position;
  /** For another cluster than the one that it was done to: only the times of the inputs count. */
  readonly byTime?: boolean;
  /** Changes an input just before it is entered into a history. */
  readonly translate?: (cluster: SimulatedCluster, input: Act) => Act;
}

/** A run as it was saved. Older ones have times that no cluster has any more: the nearest is meant. */
export function scriptOf({ inputs, until }: Pick<Run, 'inputs' | 'until'>): Script {
  const whole = <P extends Position>(position: P): P => ({ ...position, at: nearestTick(position.at) });
  return { inputs: inputs.map(whole), end: whole(until) };
}

export const isBefore = (a: Position, b: Position): boolean => a.at < b.at || (a.at === b.at && a.after < b.after);

/** A cluster somewhere in a run, on its way through it. */
export class Playhead {
  readonly cluster: SimulatedCluster;
  /** How many inputs have been entered. */
  entered: number;
  pending: readonly (Pending | Running)[];
  /** Where the run did not go as it was recorded: it was made by another engine. */
  differs: Position | undefined;
  /** Told of every input that is entered, with the place where that really was. */
  onEnter: ((entered: RecordedInput) => void) | undefined;

  constructor(cluster: SimulatedCluster, entered = 0, pending: readonly (Pending | Running)[] = []) {
    this.cluster = cluster;
    this.entered = entered;
    this.pending = pending;
  }

  /** Whether there is more of the run ahead. */
  isIn(script: Script): boolean {
    const { inputs, end } = script;
    if (this.entered < inputs.length) return true;
    return this.goesByTime(script) ? this.cluster.now < end.at : isBefore(this.cluster.position, end);
  }

  /** What went otherwise once has other messages from then on: only the times are left. */
  private goesByTime({ byTime }: Script): boolean {
    return byTime === true || this.differs !== undefined;
  }

  /** Moves on within a run, not beyond its end; enters every input where it was. True when it got to the target. */
  replayTo(script: Script, asked: number, stop?: (message: Message) => boolean): boolean {
    const { cluster } = this;
    const target = nearestTick(asked);
    let isStopped = false;
    while (this.isIn(script) && !isStopped) {
      const input = script.inputs[this.entered];
      const next: Position = input ?? script.end;
      const isThere = (): boolean => !this.goesByTime(script) && cluster.position.after >= next.after;
      const stops = (message: Message): boolean => {
        isStopped = stop?.(message) === true;
        return isStopped || isThere();
      };
      if (!isThere()) cluster.advanceTo(Math.min(target, next.at), stops);
      if (isStopped) break;
      if (next.at > target) {
        cluster.advanceTo(target);
        break;
      }
      this.arrive(script, next);
      if (input !== undefined) this.enter(script, input);
      this.settle();
    }
    this.settle();
    return !isStopped && cluster.now >= target;
  }

  private arrive(script: Script, next: Position): void {
    const { cluster } = this;
    const isEarly = (cluster.kernel.agenda.next()?.dueAt ?? Number.POSITIVE_INFINITY) < next.at;
    if (this.goesByTime(script) || isEarly || cluster.position.after !== next.after) {
      if (!script.byTime) this.differs ??= next;
      cluster.advanceTo(next.at);
    } else cluster.advanceToPosition(next);
  }

  private enter({ translate }: Script, recorded: RecordedInput): void {
    const { cluster, onEnter } = this;
    const input = translate?.(cluster, recorded.input) ?? recorded.input;
    const entered = onEnter === undefined ? recorded : { ...recorded, ...cluster.position, input };
    const take = perform(cluster, input);
    onEnter?.(entered);
    this.entered++;
    if (typeof take === 'function') this.follow(entered, take);
    else entered.refusal = refusalOf(take);
  }

  /** Waits for the outcome of an act that has just been started. */
  follow(entered: RecordedInput, take: OutcomePoll): void {
    const { input } = entered;
    if (input.act === 'type') {
      this.settle();
      const { terminal } = input;
      const running = this.pending.find((one) => 'terminal' in one && one.terminal === terminal);
      if (running !== undefined) entered.during = running.input;
      else if (input.text.trim() !== '')
        this.pending = [...this.pending, { input: entered, terminal, from: lengthShown(this.cluster, terminal) }];
    }
    this.pending = [...this.pending, { input: entered, take }];
  }

  /** Takes what outcomes there are: also in a replay, where nobody waits for them, so that it stays the same run. */
  settle(): void {
    if (this.pending.length === 0) return;
    this.pending = this.pending.filter((one) => {
      const { input } = one;
      if ('terminal' in one) {
        const end = endOfCommand(this.cluster, one.terminal, one.from);
        if (end !== undefined) input.failure = end.failure;
        return end === undefined;
      }
      const outcome = one.take(this.cluster);
      if (outcome === undefined) return true;
      input.refusal = refusalOf(outcome);
      input.isVoid = isVoid(input.input, outcome);
      input.reply?.(outcome);
      input.reply = undefined;
      return false;
    });
  }
}

/** Why an act was not done, or not all of it. */
export function refusalOf({ error, results = [] }: Outcome): string | undefined {
  return error?.message ?? results.find(({ verb }) => verb === 'failed')?.status?.message;
}

/** A drain has cordoned its node before an eviction is refused. */
function isVoid({ act }: Act, { error, results }: Outcome): boolean {
  if (error !== undefined) return act !== 'drain';
  return results?.every(({ verb }) => verb === 'failed' || verb === 'unchanged') ?? false;
}
