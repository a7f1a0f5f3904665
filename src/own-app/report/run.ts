/** Runs a drill in an engine of its own, one failure at a time. */

import { workloadsIn } from '../../model/apps/app-map.ts';
import type { Change } from '../../model/drill/changes.ts';
import type { DrillReport, DrillSettings, Remedy } from '../../model/drill/protocol.ts';
import { costliestFirst, type DrillRow, downtimeOf, isHarmful, lostIn } from '../../model/drill/rows.ts';
import { type DrillFailure, FAILURE_KINDS, type FailureKind, type Survey } from '../../model/drill/survey.ts';
import { storeOf } from '../../model/objects/object-store.ts';
import type { Replay } from '../../replay/replay.ts';
import { podExcessOf } from '../shared/pod-excess.ts';
import { gainOf } from './gain.ts';
import { refuseTooManyPods } from './limits.ts';
import { tellingFirst } from './order.ts';

export interface DrillOrder extends DrillSettings {
  /** Without it, all. */
  readonly kinds?: readonly FailureKind[];
  /** The workloads that are rolled out. Without it, all. */
  readonly rollouts?: readonly string[];
  /** Once this holds, no further failure is played. */
  readonly isEnough?: (report: DrillReport) => boolean;
  readonly skipsRemedies?: boolean;
}

export interface DrillProgress extends DrillReport {
  /** What the engine does next; absent at the end. */
  readonly next?: {
    readonly failure: DrillFailure;
    readonly isRetry: boolean;
    /** The failures and the retries are counted separately. */
    readonly done: number;
    readonly all: number;
  };
}

/** Yields what is known so far before each run, and returns the whole. The replay's run then ends where every row begins. */
export async function* drill(replay: Replay, order: DrillOrder): AsyncGenerator<DrillProgress, DrillProgress> {
  const { kinds = FAILURE_KINDS, rollouts, isEnough, skipsRemedies, ...settings } = order;
  const store = storeOf(replay.state);
  refuseTooManyPods(podExcessOf(store, workloadsIn(store)));
  const whole = await replay.call('drill', 'survey', settings);
  const isWanted = ({ kind, target }: DrillFailure): boolean =>
    kinds.includes(kind) && (kind !== 'rollout' || (rollouts?.includes(target) ?? true));
  const survey: Survey = { ...whole, kinds, failures: whole.failures.filter(isWanted) };
  const exposure = await replay.call('drill', 'exposure', null);
  let rows: DrillRow[] = [];
  const remedies: Remedy[] = [];
  const known = (): DrillReport => ({ survey, exposure, rows: costliestFirst(rows), remedies: merged(remedies) });
  const played = new Map<DrillFailure, DrillRow>();
  for (const failure of tellingFirst(survey)) {
    yield { ...known(), next: { failure, isRetry: false, done: rows.length, all: survey.failures.length } };
    played.set(failure, await replay.call('drill', 'play', { survey, failure }));
    rows = survey.failures.flatMap((one) => played.get(one) ?? []);
    if (isEnough?.(known())) break;
  }
  const trials: Pick<Remedy, 'before' | 'changes'>[] = [];
  for (const before of skipsRemedies ? [] : groupsOf(rows)) {
    const changes = await replay.call('drill', 'propose', { survey, rows: before });
    if (changes.length > 0) trials.push({ before, changes });
  }
  const retried = trials.flatMap(({ before }) => before.map(({ failure }) => failure));
  for (const { before, changes } of trials) {
    let after: DrillRow[] | undefined = [];
    for (const { failure } of before) {
      yield { ...known(), next: { failure, isRetry: true, done: retried.indexOf(failure), all: retried.length } };
      const row = await replay.call('drill', 'retry', { survey, failure, changes });
      after = row ? [...after, row] : undefined;
      if (after === undefined) break;
    }
    const { kind } = (before[0] as DrillRow).failure;
    const changed = changes.map(({ workload }) => workload);
    const helps = after !== undefined && gainOf({ before, after, changed }, survey) !== undefined;
    remedies.push({ kind, changes, before, after, helps });
  }
  return known();
}

/**
 * The rows that are played again together, costliest first. A change moves pods to other nodes, so one node's failure
 * could get cheaper by luck. It is therefore judged by the failures of all nodes, or of all zones.
 */
function groupsOf(rows: readonly DrillRow[]): DrillRow[][] {
  const ofKind = (kind: FailureKind): DrillRow[] => rows.filter(({ failure }) => failure.kind === kind);
  return [ofKind('node'), ofKind('zone'), ofKind('drain'), ...ofKind('rollout').map((row) => [row])]
    .filter((group) => group.some(isHarmful))
    .sort((a, b) => downtimeIn(b) - downtimeIn(a) || lostIn(b) - lostIn(a));
}

const downtimeIn = (rows: readonly DrillRow[]): number => rows.reduce((sum, row) => sum + downtimeOf(row), 0);

/** The rollouts that a change has helped are told as one remedy, and so are those that it has not. */
function merged(remedies: readonly Remedy[]): Remedy[] {
  const all = new Map<string, Remedy>();
  for (const one of remedies) {
    const key = `${one.kind} ${one.helps} ${one.after === undefined}`;
    const { changes = [], before = [], after = [] } = all.get(key) ?? {};
    all.set(key, {
      ...one,
      changes: distinct([...changes, ...one.changes]),
      before: [...before, ...one.before],
      after: one.after && [...after, ...one.after],
    });
  }
  return [...all.values()];
}

export const distinct = (changes: readonly Change[]): Change[] => [
  ...new Map(changes.map((change) => [JSON.stringify(change), change])).values(),
];
