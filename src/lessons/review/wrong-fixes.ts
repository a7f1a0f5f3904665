/** Tries the four kinds of wrong fix on a task, a goal or a task of an exam, and says what would rule out those that pass. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import type { Step } from '../../model/steps/steps.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { WrongWork } from '../format/calls.ts';
import type { Task } from '../format/lesson.ts';
import { changingSteps, copyAfter, MINUTE_MS, withoutWaits } from './attempts.ts';
import { changedValuesIn } from './changed-values.ts';
import { versionsIn, workloadsConcerned } from './differences.ts';
import { evidenceDeletedIn } from './evidence.ts';
import { disposalsIn, removalsFor } from './lazy-work.ts';
import { extraGrantsFor, grantsFor } from './missed-purpose.ts';
import { hurriedDrainsOf, otherOrdersOf } from './other-order.ts';
import { standInsFor } from './stand-ins.ts';
import { commandsOf } from './subjects.ts';
import { symptomsTreatedIn } from './symptoms.ts';
import { isSpelledOut } from './wording.ts';
import { slipsIn, type WrongWay } from './wrong-work.ts';

export type FixKind = 'symptom' | 'evidence' | 'order' | 'value';

/** Hears of each wrong fix that is tried. */
export type Tally = (kind: FixKind, hasPassed: boolean) => void;

export interface Exercise {
  /** A goal or a task of an exam is given as a task with all its conditions. */
  readonly task: Task;
  readonly cluster: SimulatedCluster;
  readonly start: SimulatedCluster;
  /** The cluster in which these steps have passed, if they do. With `isIdle`, they deserve no part of the points. */
  passed(steps: readonly Step[], patienceMs?: number, isIdle?: boolean): SimulatedCluster | undefined;
}

export interface PassedFix {
  readonly work: WrongWork;
  /** What has to hold at the end to rule it out, and what all the time. Without either, the order has to count. */
  readonly until: readonly Condition[];
  readonly always?: Condition;
}

/** A wrong fix gets this much more time than the solution needs. */
export const SPARE_MS = 10_000;

export function passedFixesOf(exercise: Exercise, tally: Tally): PassedFix[] {
  const { task, cluster, start, passed } = exercise;
  const done = changingSteps(task.solution, cluster).length > 0 && passed(task.solution, 5 * MINUTE_MS);
  if (!done) return [];
  const patienceMs = done.now - cluster.now + SPARE_MS;
  const solved = copyAfter([], done, SPARE_MS);
  const tried = new Set([JSON.stringify(task.solution)]);
  const fixOf = (
    kind: FixKind,
    { work, caughtBy, harm, needsOrder }: WrongWay,
    steps: readonly Step[],
  ): PassedFix | undefined => {
    const isIdle = kind !== 'value' && kind !== 'order' && !steps.some((step) => task.solution.includes(step));
    const wrong = passed(withoutWaits(steps), patienceMs, isIdle);
    if (wrong === undefined) return undefined;
    const found = [caughtBy(solved, wrong) ?? []].flat();
    const until = new Watch(solved, start).holds(found) ? found : [];
    const always = harm?.();
    const commands = commandsOf(steps);
    return until.length > 0 || always || needsOrder ? { work: { ...work, commands }, until, always } : undefined;
  };
  // What an earlier task has set in motion is not this one's result.
  return waysOf(task, cluster.now > start.now ? copyAfter([], cluster) : cluster, solved).flatMap(([kind, ways]) =>
    ways.flatMap((way) => {
      const fresh = way.attempts.filter((steps) => !tried.has(JSON.stringify(steps)));
      let fix: PassedFix | undefined;
      for (const steps of fresh) {
        tried.add(JSON.stringify(steps));
        fix ??= fixOf(kind, way, steps);
      }
      if (fresh.length > 0) tally(kind, fix !== undefined);
      return fix ?? [];
    }),
  );
}

function waysOf(task: Task, before: SimulatedCluster, solved: SimulatedCluster): [FixKind, WrongWay[]][] {
  const concerned = workloadsConcerned(before, solved);
  const apps = concerned.map(({ object }) => object);
  // To remove an app and then do the task is damage, and no attempt at a fix.
  const removals = removalsFor(task, apps, before, solved)
    .filter(({ work }) => concerned.some(({ which }) => which.objects === work.right))
    .map((way) => ({ ...way, attempts: way.attempts.slice(0, 1) }));
  // A text that names an object does not ask for its name as a value.
  const names = versionsIn(before, solved).map(({ object }) => object.metadata.name);
  const slips = slipsIn(task, before, {}).filter(
    ({ work }) => work.what !== 'value' || (isSpelledOut(task.text, work.right) && !names.includes(work.right)),
  );
  const symptoms = [...symptomsTreatedIn(task, before, solved), ...standInsFor(task.text, before, solved)];
  const deletions = [...removals, ...evidenceDeletedIn(task, before, solved), ...disposalsIn(before, solved)];
  return [
    ['symptom', [...symptoms, ...grantsFor(task)]],
    ['evidence', [...deletions, ...hurriedDrainsOf(task, before, solved)]],
    ['order', otherOrdersOf(task, before)],
    ['value', [...slips, ...changedValuesIn(task, before, solved), ...extraGrantsFor(task)]],
  ];
}
