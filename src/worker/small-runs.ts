/** The two ways to a new run that is small enough to be made at once. Both give the same run. */
import { continueRecording, createCluster, type SimulatedCluster } from '../engine/cluster.ts';
import type { RunRecord } from '../model/runs/run.ts';
import type { RunStart } from '../model/runs/run-start.ts';
import type { Earlier, History } from '../runs/history/history.ts';
import { recordOf } from './frames/recorder.ts';
import { type ClusterOrder, openShop } from './making.ts';
import type { RecordedRun } from './recorded/runs.ts';

/** A new run, with what has happened in it that nobody has watched. */
export interface NewRun {
  readonly history: History;
  readonly record?: RunRecord | undefined;
}

type HistoryOf = (cluster: SimulatedCluster, earlier?: Earlier) => History;

export function playedRun({ options, choices, hasShop }: ClusterOrder, historyOf: HistoryOf): NewRun {
  const history = historyOf(createCluster(options, choices));
  if (!hasShop) return { history };
  const recorder = recordOf(history.cluster);
  openShop(history, history.cluster.now);
  return { history, record: recorder.take() };
}

export function continuedRun({ options }: RunStart, recorded: RecordedRun, historyOf: HistoryOf): NewRun {
  const { inputs, record } = recorded;
  const cluster = continueRecording(recorded.cluster, options);
  if (inputs.length === 0) return { history: historyOf(cluster) };
  const beginning = { ...recorded.beginning, cluster: () => createCluster(options) };
  const history = historyOf(cluster, { inputs, running: [], beginning });
  history.setUpInputs = inputs.length;
  return { history, record };
}
