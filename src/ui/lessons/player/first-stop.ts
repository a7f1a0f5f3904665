/** The cluster in which a lesson begins, which the engine can prepare before the lesson is opened. */

import { expectedByEarlyEngine } from '../../../client/early-engine.ts';
import type { Entry } from '../../../lessons/format/calls.ts';
import { clusterOf } from '../../../lessons/format/cluster.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { variablesOf } from '../../../lessons/format/variation.ts';
import { stopDataOf } from '../../../lessons/walk/visits.ts';
import type { ClusterOptions } from '../../../model/cluster.ts';
import { newSeed, optionsOfLesson } from '../../kit/expected-start.ts';
import { call } from '../../session/calls.ts';
import { createCluster } from '../../session/cluster.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

interface Preparation {
  /** The first stop that the engine was given while the lesson's cover was shown, and the run that it is in. */
  prepared?: { readonly lesson: Lesson; readonly seed?: number; readonly run: number; readonly entry: Promise<Entry> };
}

const preparationOf = perSession((): Preparation => ({}));

let nextSeed = expectedByEarlyEngine()?.options?.seed ?? newSeed();

/** The options for an attempt that begins now. */
export function takeOptions(lesson: Lesson, seed: number | undefined): ClusterOptions {
  const options = optionsOfLesson({ ...lesson, cluster: clusterOf(lesson) }, nextSeed, seed);
  nextSeed = newSeed();
  return options;
}

/** Replaces the cluster with that of a lesson that will probably be opened next, and prepares its first stop. */
export function prepareLesson(session: Session, lesson: Lesson, seed?: number): void {
  const options = optionsOfLesson({ ...lesson, cluster: clusterOf(lesson) }, nextSeed, seed);
  const variables = lesson.vary && variablesOf(lesson, options.seed);
  const run = Math.max(session.mirror.run, 0) + 1;
  createCluster(session, options, { playing: false, speed: 'story' });
  // Nearly every lesson types commands. If this call fails, the first stop that has one asks again.
  call(session, 'lessons', 'loadTerminal', null).catch(() => {});
  const entry = call(session, 'lessons', 'enter', stopDataOf({ lesson, variables, visits: [] }, 0));
  // A mistake is reported when the lesson is opened.
  entry.catch(() => {});
  preparationOf(session).prepared = { lesson, seed: options.seed, run, entry };
}

/** The prepared first stop, if it is this lesson's and no other run has replaced it. It can be taken only once. */
export function takePrepared(session: Session, lesson: Lesson, seed: number | undefined): Promise<Entry> | undefined {
  const preparation = preparationOf(session);
  const { prepared } = preparation;
  preparation.prepared = undefined;
  const fits = prepared?.lesson === lesson && prepared.seed === seed && session.mirror.run <= prepared.run;
  return fits ? prepared.entry : undefined;
}
