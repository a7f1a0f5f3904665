/**
 * What the build records for a quick start. A page shows the first frame while its engine is on its way, and an engine
 * that a near server has started early continues a recorded run instead of booting. docs/contributors/decisions.md says
 * what else was tried.
 */
import { takeRecording } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { FrameMessage, FromWorker } from '../../model/channel/messages.ts';
import { DEFAULT_CLUSTER, type RunStart } from '../../model/runs/run-start.ts';
import { History } from '../../runs/history/history.ts';
import { Host } from '../host.ts';
import { playedRun } from '../small-runs.ts';
import type { RecordedRun } from './runs.ts';

/** Half of a new cluster's objects, and none of them is drawn. */
const NOT_DRAWN = /^(Event|(Cluster)?Role(Binding)?)\//;

export function recordRun(start: RunStart): RecordedRun {
  loadAllParts();
  let beginning = { at: 0, after: 0 };
  const { history, record } = playedRun(start, (cluster) => {
    beginning = cluster.position;
    return new History(cluster, () => 0);
  });
  const inputs = history.script.inputs.map(({ at, after, input }) => ({ at, after, input }));
  return { cluster: takeRecording(history.cluster), beginning, inputs, record };
}

/** The first frame of the default cluster, without its past and the objects that no diagram shows. */
export function record(hasShop = false): FrameMessage {
  loadAllParts();
  const said: FromWorker[] = [];
  const host = new Host((message) => said.push(message), { now: () => 0, after: () => {} });
  host.receive({ type: 'create', options: DEFAULT_CLUSTER, hasShop, speed: 'story', playing: true });
  const first = said.find((message) => message.type === 'frame');
  if (first === undefined) throw new Error('The worker shows no default cluster.');
  const { record: _, frame, ...rest } = first;
  return { ...rest, frame: { ...frame, objects: frame.objects.filter(([key]) => !NOT_DRAWN.test(key)) } };
}
