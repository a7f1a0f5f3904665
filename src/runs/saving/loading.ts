import type { LoadReport, Missed, Run } from '../../model/runs/run.ts';
import { newFailures, WRITES } from '../../released/runs/corrections.ts';
import { OldNames } from '../../released/runs/old-names.ts';
import { titleOf } from '../history/act-title.ts';
import { failedAlways } from '../history/command-failure.ts';
import type { History } from '../history/history.ts';
import { type Script, scriptOf } from '../history/playhead.ts';
import { digestOf } from './digest.ts';
import { differencesOf, imagesOfUnknownHosts } from './ending.ts';

const PATIENCE_MS = 120_000;

/** Replays a saved run into a new history, a little at a time, and then says how that went. */
export class Loading {
  readonly run: Run;
  readonly history: History;
  private readonly script: Script;
  /** Only for a run that was saved without its choices. */
  private readonly oldNames: OldNames | undefined;

  /** The history begins with a cluster that was made of the run's options and choices. */
  constructor(run: Run, history: History) {
    this.run = run;
    this.history = history;
    const names = run.choices === undefined ? new OldNames(history.cluster, [run.inputs, run.sight]) : undefined;
    this.oldNames = names;
    this.script = {
      ...scriptOf(run),
      ...(names && { translate: (cluster, input) => names.translate(cluster, input) }),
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
    const { history, run, oldNames } = this;
    const isSame = run.digest === undefined || run.digest === digestOf(history.cluster);
    const differsAt = history.differs?.at ?? (isSame ? undefined : run.until.at);
    const mayDiffer = differsAt !== undefined || run.digest === undefined;
    const isOfFirstReleases = run.choices === undefined;
    if (mayDiffer && isOfFirstReleases) this.finishCommands();
    const differences = run.ending && !isSame ? [...differencesOf(run.ending, history.cluster)] : [];
    const missed: Missed[] = mayDiffer && isOfFirstReleases ? imagesOfUnknownHosts(history.cluster) : [];
    if (mayDiffer && run.ending === undefined) missed.push(...newFailures(history.cluster));
    const failing: Missed[] = [];
    for (const [i, { input, refusal, failure }] of history.script.inputs.entries()) {
      const { refused, failed } = run.inputs[i] ?? {};
      if (refusal !== undefined && !refused) missed.push({ act: titleOf(input), why: refusal });
      const isDoneNow = refused
        ? refusal === undefined
        : failed && failure === undefined && WRITES.test(titleOf(input));
      if (mayDiffer && isDoneNow) differences.push({ of: titleOf(input), was: 'Error', is: 'OK' });
      if (failure === undefined || failed) continue;
      const command = { act: failure.command ?? titleOf(input), why: failure.why };
      if (isOfFirstReleases) failing.push(...(mayDiffer && !failedAlways(failure) ? [command] : []));
      else if (failure.isLineFailed || run.ending !== undefined) missed.push(command);
    }
    return {
      ...(differsAt !== undefined && { differsAt }),
      ...(differences.length > 0 && { differences }),
      ...(missed.length > 0 && { missed }),
      ...(failing.length > 0 && { failing }),
      ...(oldNames && run.sight !== undefined && { sight: oldNames.translate(history.cluster, run.sight) }),
    };
  }

  /** A command that still runs at the end may be waiting in vain for what once came at once. A copy finds that out. */
  private finishCommands(): void {
    const head = this.history.cluster.isTypedIn ? this.history.playheadAt(Number.POSITIVE_INFINITY) : undefined;
    head?.cluster.advanceTo(head.cluster.now + PATIENCE_MS, () => !head.cluster.isTypedIn);
    head?.settle();
  }
}
