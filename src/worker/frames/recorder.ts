import type { Caption, Mark, MessageView, SimulatedCluster } from '../../engine/cluster.ts';
import type { SecondTally } from '../../model/cluster.ts';
import type { RunRecord } from '../../model/runs/run.ts';
import { withFailures } from '../../model/state/failed-marks.ts';

/** As much as the page keeps itself. */
const KEPT_MESSAGES = 4_000;
const KEPT_CAPTIONS = 2_000;
const KEPT_MARKS = 1_000;

/** Writes down what happens in a cluster while nobody looks. */
export interface Recorder {
  take(): RunRecord;
}

/** `earlier` is what had happened in the cluster before. */
export function recordOf(cluster: SimulatedCluster, earlier?: RunRecord): Recorder {
  let messages: readonly MessageView[] = earlier?.messages ?? [];
  let captions: readonly Caption[] = earlier?.captions ?? [];
  let marks: readonly Mark[] = earlier?.marks ?? [];
  const seconds = new Map<string, SecondTally>();
  const stop = cluster.observeEvents((events) => {
    messages = [...messages, ...events.happened].slice(-KEPT_MESSAGES);
    captions = [...captions, ...events.captions].slice(-KEPT_CAPTIONS);
    for (const users of events.users)
      for (const second of users.seconds) seconds.set(`${users.name} ${second.at}`, second);
    marks = withFailures([...marks, ...events.marks].slice(-KEPT_MARKS), events.failedMarks);
  });
  return {
    take() {
      stop();
      return { ...earlier, messages, captions, marks, seconds: [...seconds.values()] };
    },
  };
}
