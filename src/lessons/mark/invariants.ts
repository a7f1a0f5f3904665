/** Follows a cluster message by message, and remembers what should have held all the time and did not. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { filled } from '../../model/steps/steps.ts';
import { appsOf, podsBehind } from '../../runs/steps/counting.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { Exercise } from '../format/exercises.ts';
import type { FailedAttempt } from '../format/tasks.ts';

export const exercisesOf = ({ stop: { tasks, goal, exam }, names }: StopData): readonly Exercise[] =>
  filled(tasks ?? exam?.tasks ?? (goal ? [goal] : []), names);

export const conditionsOf = (exercise: Exercise): Condition[] =>
  'checks' in exercise
    ? exercise.checks.flatMap(({ until }) => until)
    : [exercise.until ?? [], ('also' in exercise && exercise.also) || []].flat();

interface Rule {
  readonly key: string;
  readonly failure: FailedAttempt;
  holds(watch: Watch): boolean;
}

interface Findings {
  readonly watch: Watch;
  readonly rules: Map<string, Rule>;
  /** A rule that has not held yet is absent. The reader is not blamed for the state in which a stop begins. */
  readonly states: Map<string, 'kept' | 'broken'>;
  /** What is said in place of the sentence of a rule that breaks from now on. */
  cause?: FailedAttempt;
}

const followed = new WeakMap<SimulatedCluster, Findings>();

type Tap = SimulatedCluster['kernel']['tap'];
/** How each cluster heard of its messages before it was followed. */
const ownTaps = new WeakMap<SimulatedCluster, Tap>();

/** What is not in etcd, such as requests and processes, is looked at this often. */
const LOOK_EVERY_MS = 200;

function rulesOf(exercise: Exercise, start: SimulatedCluster): Rule[] {
  const written = (exercise.always ?? []).map(
    ({ holds, broken }): Rule => ({
      key: JSON.stringify(holds),
      failure: { why: 'broken', text: broken },
      holds: (watch) => watch.holds(holds),
    }),
  );
  return [...written, ...rulesForApps(conditionsOf(exercise), start)];
}

/** `stoppedApps: all` excuses a gap that the usual work causes: in a single pod, a Recreate, or on a node to be emptied. */
function rulesForApps(conditions: readonly Condition[], start: SimulatedCluster): Rule[] {
  const names = conditions.flatMap(({ stoppedApps, count }) => (stoppedApps && count === 0 ? stoppedApps : []));
  if (names.length === 0) return [];
  const nodes = conditions.map(({ node, objects }) => node ?? objects?.replace('Node/', ''));
  return appsOf(start).flatMap((app): Rule[] => {
    const { name = '', uid = '' } = app.metadata;
    const pods = podsBehind(start, app, 'ready');
    const canStayUp =
      pods.length > 1 &&
      fieldAt(app, 'spec.strategy.type') !== 'Recreate' &&
      pods.some(({ spec }) => !nodes.includes(spec?.nodeName));
    if (!(names.includes(name) ? pods.length > 0 : names.includes('all') && canStayUp)) return [];
    const holds = ({ cluster }: Watch): boolean => podsBehind(cluster, app, 'ready').length > 0;
    return [{ key: uid, failure: { why: 'stopped', app: name }, holds }];
  });
}

export const hasInvariants = (exercises: readonly Exercise[], start: SimulatedCluster): boolean =>
  exercises.some((one) => rulesOf(one, start).length > 0);

export const isFollowed = ({ cluster, since }: Watch): boolean => followed.get(cluster)?.watch.since === since;

/** Checks the invariants from now on. Call it before the attempt begins. */
export function followInvariants(watch: Watch, exercises: readonly Exercise[]): void {
  const known = isFollowed(watch) ? followed.get(watch.cluster) : undefined;
  const rules = exercises.flatMap((one) => rulesOf(one, (known?.watch ?? watch).start));
  if (rules.length === 0) return;
  const { cluster, start } = watch;
  const findings =
    known ??
    listen({
      watch: new Watch(cluster, start === cluster ? start.fork() : start),
      rules: new Map(),
      states: new Map(),
    });
  for (const rule of rules) findings.rules.set(rule.key, rule);
  look(findings);
}

/** Goes on in `to`, which is at the same moment of the same run as `from`. Returns `to`. */
export function withFindingsOf(from: SimulatedCluster, to: SimulatedCluster = from.fork()): SimulatedCluster {
  const known = followed.get(from);
  if (known)
    listen({ watch: new Watch(to, known.watch.start), rules: new Map(known.rules), states: new Map(known.states) });
  return to;
}

export function forgetInvariants(cluster: SimulatedCluster): void {
  followed.delete(cluster);
  if (ownTaps.has(cluster)) cluster.kernel.tap = ownTaps.get(cluster);
}

function listen(findings: Findings): Findings {
  const { cluster } = findings.watch;
  let last = { at: cluster.now, revision: cluster.store()?.revision };
  followed.set(cluster, findings);
  const tap = ownTaps.get(cluster) ?? cluster.kernel.tap;
  ownTaps.set(cluster, tap);
  cluster.kernel.tap = (message) => {
    tap?.(message);
    const revision = cluster.store()?.revision;
    if (revision === last.revision && cluster.now < last.at + LOOK_EVERY_MS) return;
    last = { at: cluster.now, revision };
    look(findings);
  };
  return findings;
}

function look({ watch, rules, states }: Findings): void {
  for (const [key, { holds }] of rules) {
    if (states.get(key) === 'broken') continue;
    if (holds(watch)) states.set(key, 'kept');
    else if (states.has(key)) states.set(key, 'broken');
  }
}

/** The first invariant that the attempt has broken. */
export function breachOf(watch: Watch, exercise: Exercise): FailedAttempt | undefined {
  followInvariants(watch, [exercise]);
  const findings = followed.get(watch.cluster);
  if (findings === undefined) return undefined;
  const broken = rulesOf(exercise, findings.watch.start).find(({ key }) => findings.states.get(key) === 'broken');
  return broken && (findings.cause ?? broken.failure);
}

/** The lesson itself has deleted pods, so the reader is not told that they have broken an invariant. */
export function blameOn({ cluster }: Watch, cause: FailedAttempt): void {
  const findings = followed.get(cluster);
  if (findings) findings.cause = cause;
}
