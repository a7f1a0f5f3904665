/** Finds out whether the reader has done enough for a task, while the cluster is still at work on it. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { performerInCopy } from '../../runs/steps/performer.ts';
import { changingLinesSince, terminalLengths } from '../../runs/steps/typed-commands.ts';
import type { Task } from '../format/lesson.ts';

const LOOKS_AHEAD_MS = 35_000;

interface Forecast {
  /** When the stop began. */
  readonly since: number;
  /** The task, and what the reader had done. */
  readonly about: string;
  /** The task is done before this time. */
  readonly doneBy: number | undefined;
  readonly takesMs: number;
}

/** Looking ahead is too slow to repeat several times a second, so it happens once for each command. */
const forecasts = new WeakMap<SimulatedCluster, Forecast>();

const faultsIn = ({ faults }: SimulatedCluster): string => faults.map(({ id }) => id).join();

/** Whether an open task gets done in a copy of the cluster in which nobody does any more, but not within `soonMs`. */
export function isUnderWay(cluster: SimulatedCluster, start: SimulatedCluster, { until }: Task, soonMs = 0): boolean {
  const lines = changingLinesSince(cluster, terminalLengths(start));
  const isOnlyTyped = [until].flat().every((one) => [one.any ?? one].flat(2).every(({ ran, output }) => ran ?? output));
  let forecast = forecasts.get(cluster);
  // A switch or a plug in the picture is work too, also once it has been put back.
  const hasActed = lines.length > 0 || faultsIn(cluster) !== faultsIn(start) || forecast?.since === start.now;
  if (!hasActed || isOnlyTyped) return false;
  const about = JSON.stringify([start.now, until, lines, faultsIn(cluster)]);
  if (forecast?.about !== about) {
    const ahead = performerInCopy(cluster, start);
    const doneBy = ahead.waitFor(until, LOOKS_AHEAD_MS) ? cluster.now + LOOKS_AHEAD_MS : undefined;
    forecast = { since: start.now, about, doneBy, takesMs: ahead.watch.cluster.now - cluster.now };
    forecasts.set(cluster, forecast);
  }
  return forecast.doneBy !== undefined && cluster.now < forecast.doneBy && forecast.takesMs >= soonMs;
}
