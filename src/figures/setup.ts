/** Brings a cluster to the first frame of a figure. */

import { createCluster, type SimulatedCluster } from '../engine/cluster.ts';
import type { Figure } from '../model/figures/figure.ts';
import { LessonError } from '../model/lessons/calls.ts';
import type { Lesson, Names } from '../model/lessons/lesson.ts';
import type { RunInput } from '../model/run.ts';
import { withCost } from '../model/work.ts';
import { type LessonHost, lessonHostOf, Performer } from '../worker/lessons/performer.ts';
import { enter } from '../worker/lessons/stops.ts';
import { isBeforeFirstFrame } from './lesson.ts';

/** Pods that are not ready after so long are meant not to be. */
const READY_WITHIN_MS = 90_000;
/** So long it takes the rules on the nodes to follow, and the first requests to be answered. */
const SETTLING_MS = 2_000;
/** A probe with the default period has run nine times by then. */
const PROBING_MS = 85_000;

/** A cluster that remembers what was done to it. */
export interface FigureHost extends LessonHost {
  readonly inputs: readonly RunInput[];
}

export function hostOf(cluster: SimulatedCluster, before: readonly RunInput[] = []): FigureHost {
  const ground = lessonHostOf(cluster);
  const inputs = [...before];
  return {
    ...ground,
    inputs,
    input(input, reply) {
      inputs.push({ ...cluster.position, input });
      ground.input(input, reply);
    },
  };
}

/** Most figures begin with the same empty cluster, and copying one is far quicker than starting it. */
let empty: { readonly options: string; readonly result: SimulatedCluster; countAgain(): void } | undefined;

export function emptyCluster({ cluster }: Figure): SimulatedCluster {
  const options = JSON.stringify(cluster);
  if (empty?.options === options) empty.countAgain();
  else empty = { options, ...withCost(() => createCluster(cluster)) };
  return empty.result.fork();
}

/** Plays the stops that come before the first frame. A `LessonError` has the path of the figure's key. */
export function setUp(host: FigureHost, figure: Figure, { stops, files = {} }: Lesson): Names {
  let names: Names = {};
  const idle = new Performer(host, {});
  const coming = {
    pods: 'all',
    namespace: figure.namespace,
    are: 'unready',
    where: { 'status.phase': { oneOf: ['Pending', 'Running'] } },
    count: 0,
  } as const;
  for (const stop of stops.filter(isBeforeFirstFrame)) {
    try {
      names = enter(host, { stop, files, names }).names;
    } catch (error) {
      if (!(error instanceof LessonError)) throw error;
      throw new LessonError({ ...error.setback, path: error.setback.path.replace(/^prepare/, stop.name) });
    }
    if (stop.prepare === undefined) continue;
    const last = stop.prepare.at(-1);
    // An author who ends with `wait` has chosen the moment.
    if (typeof last === 'object' && 'wait' in last) continue;
    if (stop.name !== 'traffic') idle.pass(READY_WITHIN_MS, () => idle.watch.holds(coming));
    if (stop.name === 'manifest' && figure.show.includes('probes')) idle.pass(PROBING_MS);
    idle.pass(SETTLING_MS);
  }
  return names;
}
