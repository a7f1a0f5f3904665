import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Query } from '../../model/channel/query.ts';
import { HORIZON_MINUTES } from '../../model/protocol/forward.ts';
import type { History } from '../../runs/history/history.ts';
import type { Pending } from '../../runs/history/playhead.ts';
import type { Stop } from './ticks.ts';
import { Trial } from './trial.ts';

/** A result that comes within this virtual time is shown ahead of the clock. An action that takes longer is waiting. */
export const PROMPT_MS = 1_000;

export const pendingActsIn = (history: History): Pending[] => history.pending.filter((one) => 'take' in one);

/**
 * Gets the result of the reader's last action from a copy of the cluster, so that the cluster itself is free to go through
 * the story step by step. Runs are deterministic, so it will come to the same result.
 */
export class Results {
  /** The action whose first second has yet to be tried. */
  private asked: { readonly terminal: string | undefined; readonly mayJump: boolean; trial?: Trial } | undefined;
  /** It has tried that second. */
  private first: Trial | undefined;
  /** The action has not ended in that second, and it is not known yet whether it will. */
  private waiting: { trial?: Trial } | undefined;
  /** The copies hold only as long as the run has no other inputs. */
  private inputs = 0;

  /** An input has just been entered. With `mayJump`, the clock goes to the end of an action that is waiting. */
  expect(history: History, terminal: string | undefined, mayJump: boolean): void {
    this.forget();
    this.inputs = history.script.inputs.length;
    if (terminal !== undefined || pendingActsIn(history).length > 0) this.asked = { terminal, mayJump };
  }

  forget(): void {
    this.asked = undefined;
    this.first = undefined;
    this.waiting = undefined;
  }

  /** The reader has taken the clock over, so it is not to jump to a command's end any more. */
  stopWaiting(): void {
    this.waiting = undefined;
  }

  /** Until the first second has been tried, the clock has to stand still. */
  get holdsClock(): boolean {
    return this.asked !== undefined;
  }

  get isBusy(): boolean {
    return this.asked !== undefined || this.waiting !== undefined;
  }

  /** The trial whose result the reader has, and the cluster has yet to come to. */
  aheadOf({ cluster, script }: History): Trial | undefined {
    const { first } = this;
    return first && script.inputs.length === this.inputs && cluster.now <= first.changedAt ? first : undefined;
  }

  /** The cluster whose terminal the reader sees. */
  private showing(history: History, terminal: string): SimulatedCluster {
    const ahead = this.aheadOf(history);
    return ahead?.terminal === terminal ? ahead.copy : history.cluster;
  }

  /** The next command comes after the result that the reader has seen, so its completions and the laptop's files are from there too. */
  answering(history: History, query: Query): SimulatedCluster {
    if (query.ask === 'terminal') return this.showing(history, query.id);
    const isOfPrompt = [
      'completions',
      'commandHistory',
      'succeededCommands',
      'laptop',
      'browserRequest',
      'editedFiles',
      'findingLines',
    ].includes(query.ask);
    return (isOfPrompt ? this.aheadOf(history)?.copy : undefined) ?? history.cluster;
  }

  /** The next action does not wait for a tick to try the first second of this one. */
  tryAtOnce(history: History): void {
    if (this.asked !== undefined && history.script.inputs.length === this.inputs)
      this.tryFirstSecond(history, this.asked, () => false);
  }

  /** Works on. Once it is known when a waiting action ends, that time is returned. */
  goOn(history: History, stop: Stop): number | undefined {
    if (history.script.inputs.length !== this.inputs) this.forget();
    const { asked, first, waiting } = this;
    if (asked !== undefined) this.tryFirstSecond(history, asked, stop);
    if (first === undefined || waiting === undefined) return undefined;
    const trial = waiting.trial ?? first.sequel();
    // If the copy misses a part of the engine, the trial begins again when that has arrived.
    waiting.trial = undefined;
    const end = trial.goOn(first.copy.now + HORIZON_MINUTES * 60_000, stop);
    this.waiting = end === undefined ? { trial } : undefined;
    return end === 'result' ? trial.changedAt : undefined;
  }

  private tryFirstSecond(
    history: History,
    { terminal, mayJump, trial: begun }: NonNullable<Results['asked']>,
    stop: Stop,
  ): void {
    const { cluster } = history;
    const trial = begun ?? new Trial(cluster, pendingActsIn(history), terminal);
    this.asked = { terminal, mayJump };
    const end = trial.goOn(cluster.now + PROMPT_MS, stop);
    this.asked = end === undefined ? { terminal, mayJump, trial } : undefined;
    if (end === undefined) return;
    this.first = trial;
    this.waiting = end === 'late' && mayJump ? {} : undefined;
    for (const [input, outcome] of trial.outcomes) {
      input.reply?.(outcome);
      input.reply = undefined;
    }
    // The page reads the terminal with every frame.
    cluster.publish();
  }
}
