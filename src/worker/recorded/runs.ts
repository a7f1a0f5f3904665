/** The runs with which most pages begin are played during the build, and each is a script beside the engine's. */
import type { Position, Snapshot } from '../../engine/cluster.ts';
import { type DataScope, textOf } from '../../loading/data-scripts.ts';
import { valueAtOnce } from '../../loading/value-at-once.ts';
import type { RunInput, RunRecord } from '../../model/runs/run.ts';
import { DEFAULT_CLUSTER, isSameStart, type RunStart } from '../../model/runs/run-start.ts';

/** Free play and the scenarios have the default cluster, and most lessons that do not vary have two workers. */
export const RECORDED_STARTS: readonly RunStart[] = [
  { options: DEFAULT_CLUSTER },
  { options: DEFAULT_CLUSTER, hasShop: true },
  { options: { ...DEFAULT_CLUSTER, workers: 2, knownImagesOnly: true } },
];

export interface RecordedRun {
  readonly cluster: Snapshot;
  /** Where it began, and what has been done since. */
  readonly beginning: Position;
  readonly inputs: readonly RunInput[];
  readonly record: RunRecord | undefined;
}

/** Its name has the hash of the engine's script, so no other engine can come upon it. */
export const scriptOfRun = (engineScript: string, index: number): string =>
  engineScript.replace(/engine(\.worker-[^/]*)$/, `recorded-run-${index}$1`);

/** The name of the data in each of those scripts. */
export const RECORDED_RUN = 'recorded-run';

interface Scope extends DataScope {
  readonly engineUrl?: string;
  readonly location: { readonly href: string };
  importScripts(url: string): void;
}

const inOrder = ({ options, hasShop }: RunStart): RunStart => ({
  options: Object.fromEntries(Object.entries(options).sort()),
  hasShop,
});

/** Blocks a worker until the run has arrived. Undefined if the build has not recorded it, or it does not arrive. */
export function importRun(start: RunStart): RecordedRun | undefined {
  const scope = globalThis as unknown as Scope;
  const index = RECORDED_STARTS.findIndex((recorded) => isSameStart(inOrder(recorded), inOrder(start)));
  if (index < 0) return undefined;
  try {
    scope.importScripts(scriptOfRun(scope.engineUrl ?? scope.location.href, index));
    return valueAtOnce<RecordedRun>(textOf(RECORDED_RUN));
  } catch {
    return undefined;
  } finally {
    delete scope.orreryData?.[RECORDED_RUN];
  }
}
