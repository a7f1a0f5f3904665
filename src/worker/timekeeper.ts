import type { History } from '../runs/history/history.ts';
import type { Answerer } from './answerer.ts';
import type { SideBySide } from './comparison/side-by-side.ts';
import type { Follower } from './follower.ts';
import type { Forecaster } from './forecaster.ts';
import type { ShownRun } from './frames/shown-run.ts';
import type { Opening } from './opening.ts';
import type { PartLoader } from './parts.ts';
import type { LongTasks } from './playback/long-tasks.ts';
import { type Player, TICK_MS } from './playback/player.ts';
import type { Clock } from './playback/real-time.ts';
import { type Stop, Ticks } from './playback/ticks.ts';

/** The parts of the host that need ticks. */
interface TimekeeperHost {
  readonly shown: ShownRun;
  readonly opening: Opening;
  readonly longTasks: LongTasks;
  readonly parts: PartLoader;
  readonly player: Player;
  readonly answerer: Answerer;
  readonly forecaster: Forecaster;
  comparison(): SideBySide | undefined;
  follower(): Follower | undefined;
  onError(error: unknown): void;
}

/** Decides when the next tick is, and which part of the host gets it. */
export class Timekeeper {
  /** The clock of a hidden page stands still. */
  isVisible = true;
  private readonly host: TimekeeperHost;
  private readonly ticks: Ticks;
  /** An answer is worked out between the clock's ticks, so that it does not slow down what moves. */
  private readonly answerTicks: Ticks;
  private readonly forecastTicks: Ticks;

  constructor(clock: Clock, host: TimekeeperHost) {
    const { answerer, parts, longTasks, shown } = host;
    this.host = host;
    this.ticks = new Ticks(clock, { restMs: () => this.restMs(), tick: (realMs) => this.tick(realMs) });
    this.answerTicks = new Ticks(clock, {
      restMs: () => (answerer.isBusy && !parts.holdsTime && !longTasks.isBusy ? 0 : undefined),
      tick: () => this.work(() => answerer.work(shown.history as History)),
    });
    this.forecastTicks = new Ticks(clock, { restMs: () => this.forecastRestMs(), tick: () => this.forecast() });
  }

  /** Call it whenever there may be something new to do. */
  plan(): void {
    this.host.answerer.follow(this.host.shown.history);
    this.ticks.plan();
    this.answerTicks.plan();
    this.forecastTicks.plan();
  }

  /** Runs something within the budget of a tick, and plans the next one. */
  work(run: (stop: Stop) => void, wantedMs?: number): void {
    const { parts, shown, onError } = this.host;
    if (parts.holdsTime) return;
    try {
      parts.attempt(() => run(this.ticks.budget(wantedMs)));
      shown.tellHistory();
    } catch (error) {
      onError(error);
      return;
    }
    this.plan();
  }

  /** The step that the reader waits for comes first. */
  private forecastRestMs(): number | undefined {
    const { forecaster, parts, longTasks, player, shown } = this.host;
    if (forecaster.round === undefined || shown.history === undefined) return undefined;
    return parts.holdsTime || longTasks.isBusy || (this.isVisible && player.teller.keepsReaderWaiting) ? undefined : 0;
  }

  /** Only the forecast waits for a script that its copies need and that does not arrive. */
  private forecast(): void {
    const { forecaster, parts, shown } = this.host;
    const order = { type: 'forecast', round: forecaster.round as number, isWanted: true } as const;
    this.work(() => parts.attempt(() => forecaster.work((shown.history as History).cluster), order));
  }

  /** Real time until the next tick; undefined while nothing moves. */
  private restMs(): number | undefined {
    const { parts, longTasks, opening, player, shown } = this.host;
    const { history } = shown;
    if (parts.holdsTime) return undefined;
    if (longTasks.isBusy || opening.isLoading) return 0;
    if (history === undefined) return undefined;
    const comparison = this.host.comparison();
    const follower = this.host.follower();
    if (!comparison?.isBehind && !(this.isVisible && (follower?.isBusy || player.isGoing(history)))) return undefined;
    return comparison === undefined && follower === undefined ? player.tickMs(history) : TICK_MS;
  }

  private tick(realMs: number): void {
    const { longTasks, opening, player, shown } = this.host;
    const comparison = this.host.comparison();
    const follower = this.host.follower();
    // These need all the time there is, so they work through the rest, while the next tick is planned already.
    const isAwaited = longTasks.isBusy || opening.isLoading || player.teller.keepsReaderWaiting || player.isHurrying;
    const hasNoRest = isAwaited || shown.history?.isLarge;
    if (hasNoRest) this.ticks.plan();
    const run = (stop: Stop): void => {
      if (longTasks.isBusy) longTasks.goOn(stop);
      else if (opening.isLoading) opening.loadOn(stop);
      else if (comparison?.isBehind) comparison.follow(stop, player.playing);
      else (follower?.isBusy ? follower : player).advance(shown.history as History, realMs, stop);
    };
    this.work(run, hasNoRest ? this.restMs() || Infinity : undefined);
  }
}
