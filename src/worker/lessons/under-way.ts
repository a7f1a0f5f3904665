/** Finds out whether the reader has done enough for a task, while the cluster is still at work on it. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Task } from '../../model/lessons/lesson.ts';
import { lessonHostOf, Performer } from './performer.ts';
import { commandsSince, terminalLengths } from './typed-commands.ts';
import { Watch } from './watch.ts';

const LOOKS_AHEAD_MS = 35_000;
/** A single command that changes nothing is not worth a look ahead. */
export const READS = /^(k(ubectl)? (get|describe|logs|top)|ls|curl)\b[^;|&]*$/;

interface Forecast {
  /** The task, and what the reader had done. */
  readonly about: string;
  /** The task is done before this time. */
  readonly doneBy: number | undefined;
}

/** Looking ahead is too slow to repeat several times a second, so it happens once for each command. */
const forecasts = new WeakMap<SimulatedCluster, Forecast>();

/** Whether an open task gets done in a copy of the cluster in which nobody does any more, but not within `soonMs`. */
export function isUnderWay(cluster: SimulatedCluster, start: SimulatedCluster, { until }: Task, soonMs = 0): boolean {
  const lines = commandsSince(cluster, terminalLengths(start)).flatMap(({ line }) =>
    line === '' || READS.test(line) ? [] : line,
  );
  const isOnlyTyped = [until].flat().every((one) => [one.any ?? one].flat(2).every(({ ran, output }) => ran ?? output));
  if (lines.length === 0 || isOnlyTyped) return false;
  const about = JSON.stringify([start.now, until, lines]);
  let forecast = forecasts.get(cluster);
  if (forecast?.about !== about) {
    const copy = cluster.fork();
    const watch = new Watch(copy, start);
    const isDone = new Performer(lessonHostOf(copy), {}, watch).pass(LOOKS_AHEAD_MS, () => watch.holds(until));
    forecast = { about, doneBy: isDone && copy.now - cluster.now >= soonMs ? cluster.now + LOOKS_AHEAD_MS : undefined };
    forecasts.set(cluster, forecast);
  }
  return forecast.doneBy !== undefined && cluster.now < forecast.doneBy;
}
