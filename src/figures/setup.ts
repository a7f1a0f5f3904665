/** Brings a cluster to the first frame of a figure. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import type { Lesson, Stop } from '../lessons/format/lesson.ts';
import { enter } from '../lessons/play/stops.ts';
import { sendsUsers } from '../model/figures/actions.ts';
import type { Figure } from '../model/figures/figure.ts';
import type { RunInput } from '../model/runs/run.ts';
import { SetbackError } from '../model/steps/setback.ts';
import { isWait, type Names } from '../model/steps/steps.ts';
import { isIdea } from '../model/view-addresses.ts';
import { Performer, type StepHost, stepHostOf } from '../runs/steps/performer.ts';
import { defaultsOf, usualUsers } from './defaults.ts';
import { isBeforeFirstFrame, stopsForUsers } from './lesson.ts';

/** Pods that are not ready after so long are meant not to be. */
const READY_WITHIN_MS = 90_000;
/** So long it takes the rules on the nodes to follow, and the first requests to be answered. */
const SETTLING_MS = 2_000;
/** By then a slow app listens, and what was prepared is no longer news. */
const STARTING_MS = 31_000;
/** A probe with the default period has run nine times by then. */
const PROBING_MS = 85_000;

/** A cluster that remembers what was done to it. */
export interface FigureHost extends StepHost {
  readonly inputs: readonly RunInput[];
}

export function hostOf(cluster: SimulatedCluster): FigureHost {
  const ground = stepHostOf(cluster);
  const inputs: RunInput[] = [];
  return {
    ...ground,
    inputs,
    input(input, reply) {
      inputs.push({ ...cluster.position, input });
      ground.input(input, reply);
    },
  };
}

/** Plays the stops that come before the first frame. A `SetbackError` has the path of the figure's key. */
export function setUp(host: FigureHost, figure: Figure, { stops, files = {} }: Lesson): Names {
  let names: Names = {};
  const idle = new Performer(host, {});
  const coming = {
    pods: 'all',
    namespace: isIdea(figure.view ?? '') ? '*' : figure.namespace,
    are: 'unready',
    where: { 'status.phase': { oneOf: ['Pending', 'Running'] } },
    count: 0,
  } as const;
  const { pastMs = 0 } = defaultsOf(figure);
  // Only the pod's readiness is seen from here, and an app without a probe may listen much later.
  const isSlow = isIdea(figure.view ?? '') || figure.contents.hasSlowStart;
  const play = (stop: Stop): void => {
    try {
      names = enter(host, { stop, files, names }).names;
    } catch (error) {
      if (!(error instanceof SetbackError)) throw error;
      throw new SetbackError({ ...error.setback, path: error.setback.path.replace(/^prepare/, stop.name) });
    }
    // An author who ends with `wait` has chosen the moment.
    if (stop.prepare === undefined || isWait(stop.prepare.at(-1))) return;
    if (stop.name !== 'users') idle.waitFor(coming, READY_WITHIN_MS);
    if (stop.name === 'manifest' && figure.show.includes('probes')) idle.pass(PROBING_MS);
    idle.pass(SETTLING_MS + (stop.name === 'install' || (isSlow && stop.name !== 'users') ? STARTING_MS : 0));
  };
  const before = stops.filter(isBeforeFirstFrame);
  for (const stop of before.slice(0, -1)) play(stop);
  // Starting the map's users takes time, and the moment that the author has waited for would pass.
  const keepsMoment = figure.layers !== undefined && isWait(figure.prepare.at(-1));
  const hasOwnUsers = stops.some((stop) => [...(stop.prepare ?? []), ...(stop.do ?? [])].some(sendsUsers));
  if (figure.users === undefined && !keepsMoment && !hasOwnUsers)
    for (const stop of stopsForUsers(figure, usualUsers(figure, host.cluster))) play(stop);
  if (pastMs > 0 && !isWait(figure.prepare.at(-1))) idle.pass(pastMs);
  play(before.at(-1) as Stop);
  return names;
}
