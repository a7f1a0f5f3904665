import type { LoadReport, Missed, Run } from '../../model/runs/run.ts';
import { titleOf } from '../history/act-title.ts';
import type { History } from '../history/history.ts';
import { type Script, scriptOf } from '../history/playhead.ts';
import { newFailures, notesOn, WRITES } from '../released/corrections.ts';
import { RunOfFirstReleases } from '../released/first-releases.ts';
import { differencesOf } from './ending.ts';

const PATIENCE_MS = 120_000;

/** Replays a saved run into a new history, a little at a time, and then says how that went. */
export class Loading {
  readonly run: Run;
  readonly history: History;
  private readonly script: Script;
  private readonly old: RunOfFirstReleases | undefined;

  /** The history begins with a cluster that was made of the run's options and choices. */
  constructor(run: Run, history: History) {
    this.run = run;
    this.history = history;
    const old = RunOfFirstReleases.of(run, history.cluster);
    this.old = old;
    this.script = {
      ...scriptOf(run),
      ...(old && { translate: (cluster, input) => old.translate(cluster, input) }),
    };
  }

  /** Goes on until `stop` says true. Returns how much is done, from 0 to 1, or undefined at the end. */
  goOn(stop: () => boolean): number | undefined {
    const { history, run } = this;
    if (!history.loadQuickly(this.script, stop)) return undefined;
    return run.until.at > 0 ? Math.min(1, history.cluster.now / run.until.at) : 1;
  }

  /** Call this at the end of the run, before another time of it is shown. */
  report(): LoadReport {
    const { history, run, old } = this;
    const isSame = run.digest === undefined || run.digest === history.cluster.digest();
    const differsAt = history.differs?.at ?? (isSame ? undefined : run.until.at);
    const mayDiffer = differsAt !== undefined || run.digest === undefined;
    if (mayDiffer && old) this.finishCommands();
    const differences = run.ending && !isSame ? [...differencesOf(run.ending, history.cluster)] : [];
    const missed = mayDiffer && run.ending === undefined ? newFailures(history.cluster) : [];
    const unrecorded: Missed[] = [];
    for (const [i, { input, refusal, failure }] of history.script.inputs.entries()) {
      const { refused, failed } = run.inputs[i] ?? {};
      if (refusal !== undefined && !refused) missed.push({ act: titleOf(input), why: refusal });
      const isDoneNow = refused
        ? refusal === undefined
        : failed && failure === undefined && WRITES.test(titleOf(input));
      if (mayDiffer && isDoneNow) differences.push({ of: titleOf(input), was: 'Error', is: 'OK' });
      if (failure === undefined || failed) continue;
      const command = { act: failure.command ?? titleOf(input), why: failure.why };
      if (old) unrecorded.push(command);
      else if (failure.isLineFailed || run.ending !== undefined) missed.push(command);
    }
    const report = {
      ...(differsAt !== undefined && { differsAt }),
      ...(differences.length > 0 && { differences }),
      ...(missed.length > 0 && { missed }),
    };
    const whole = old?.completed(report, history.cluster, unrecorded, mayDiffer) ?? report;
    const removed = notesOn(run, history.cluster, whole);
    return removed.length > 0 ? { ...whole, removed } : whole;
  }

  /** A command that still runs at the end may be waiting in vain for what once came at once. A copy finds that out. */
  private finishCommands(): void {
    const head = this.history.cluster.isTypedIn ? this.history.playheadAt(Number.POSITIVE_INFINITY) : undefined;
    head?.cluster.advanceTo(head.cluster.now + PATIENCE_MS, () => !head.cluster.isTypedIn);
    head?.settle();
  }
}
