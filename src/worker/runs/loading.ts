import { titleOf } from '../act-title.ts';
import { digestOf } from '../digest.ts';
import type { History } from '../history.ts';
import { type Script, scriptOf } from '../playhead.ts';
import type { LoadReport, Missed, Run } from '../protocol.ts';
import { OldNames } from './old-names.ts';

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
    if (!history.load(this.script, stop)) return undefined;
    return run.until.at > 0 ? Math.min(1, history.cluster.now / run.until.at) : 1;
  }

  /** Call this at the end of the run, before another time of it is shown. */
  report(): LoadReport {
    const { history, run, oldNames } = this;
    const isSame = run.digest === undefined || run.digest === digestOf(history.cluster);
    const differsAt = history.differs?.at ?? (isSame ? undefined : run.until.at);
    const missed: Missed[] = [];
    const failing: Missed[] = [];
    for (const [i, { input, refusal, failure }] of history.script.inputs.entries()) {
      const { refused, failed } = run.inputs[i] ?? {};
      if (refusal !== undefined && !refused) missed.push({ act: titleOf(input), why: refusal });
      if (failure === undefined || failed) continue;
      if (run.choices !== undefined) missed.push({ act: titleOf(input), why: failure });
      else if (differsAt !== undefined || run.digest === undefined) failing.push({ act: titleOf(input), why: failure });
    }
    return {
      ...(differsAt !== undefined && { differsAt }),
      ...(missed.length > 0 && { missed }),
      ...(failing.length > 0 && { failing }),
      ...(oldNames && run.sight !== undefined && { sight: oldNames.translate(history.cluster, run.sight) }),
    };
  }
}
