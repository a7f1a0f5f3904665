/**
 * A move is a command or a click that has changed the cluster, whether or not it helped. Looking, preparing a file and
 * whatever is refused are free. Moves are counted from the run, so a reload keeps them and a rewind takes them back.
 */

import { changingCommandsIn, type SimulatedCluster } from '../../engine/cluster.ts';
import { LESSON_PROGRAM } from '../../model/machines/address.ts';
import type { Act } from '../../model/protocol/act.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import { filled } from '../../model/steps/steps.ts';
import type { History } from '../../runs/history/history.ts';
import { performerInCopy } from '../../runs/steps/performer.ts';
import type { StopData } from '../format/calls.ts';

const CHANGES: readonly Act['act'][] = [
  'apply',
  'delete',
  'scale',
  'patch',
  'evict',
  'cordon',
  'drain',
  'etcd',
  'machine',
  'inject',
  'heal',
];

const isChange = (act: Act): boolean =>
  act.act === 'request' ? act.request.program !== LESSON_PROGRAM : CHANGES.includes(act.act);

const typedSince = (start: SimulatedCluster, cluster: SimulatedCluster): number =>
  changingCommandsIn(cluster.kernel) - changingCommandsIn(start.kernel);

/** `start` is the cluster as it was when the stop began. */
export function movesSince({ entered, pending, cluster }: History, start: SimulatedCluster): number {
  const clicks = new Set<number>();
  let clickedAt = 0;
  for (const one of entered.filter(({ at }) => at > start.now)) {
    // A saved run does not say which acts one click has caused, but they share their time.
    if (!one.joins) clickedAt = one.at;
    if (isChange(one.input) && !one.isVoid && !pending.some(({ input }) => input === one)) clicks.add(clickedAt);
  }
  return clicks.size + typedSince(start, cluster);
}

/** The moves that earn a star: one for each step of the goal's solution, or more if a step has several commands. */
export function parOf(start: SimulatedCluster, { stop, files, names }: StopData): number {
  const solution = filled(stop.goal?.solution ?? [], names);
  // Playing the solution takes time, and may load parts of the engine.
  if (!solution.some((step) => typeof step === 'string' && /[;&\n]/.test(step.trim()))) return solution.length;
  const performer = performerInCopy(start, start, filled(files, names));
  performer.keepsFiles = true;
  try {
    performer.inTurn(solution, 'solution', true);
  } catch (error) {
    if (!(error instanceof SetbackError)) throw error;
  }
  return Math.max(solution.length, typedSince(start, performer.watch.cluster));
}
