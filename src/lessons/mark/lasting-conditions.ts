/** Which conditions of an exercise describe a state that should last, and which pods that state depends on. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { stringsIn } from '../../model/api/unvalidated.ts';
import { type Condition, hasMeasure, leavesOf } from '../../model/steps/conditions.ts';
import { appsOf, objectsOf, podsBehind, podsOf } from '../../runs/steps/counting.ts';
import { fieldAt, isWithin } from '../../runs/steps/fields.ts';
import { ownObjectsOf } from '../../runs/steps/own-objects.ts';
import { changingLinesSince, terminalLengths } from '../../runs/steps/typed-commands.ts';
import type { Watch } from '../../runs/steps/watch.ts';
import type { Exercise } from '../format/exercises.ts';
import { conditionsOf } from './invariants.ts';

/** What a goal without `until` asks for. */
export const SERVED: Condition = { load: 'failing', count: 0 };

const wantsSome = ({ count }: Condition): boolean => !isWithin(0, count);
const pathsOf = ({ where = {} }: Condition): string => Object.keys(where).join(' ');

/** It counts what has happened during the stop. */
export const looksBack = (condition: Condition): boolean =>
  hasMeasure(condition, 'tally', 'past') || ['new', 'old', 'leaving'].includes(condition.are ?? '');

/** It asks for a fault, or for one moment in the work of an autoscaler. */
const isPassing = (one: Condition): boolean =>
  wantsSome(one) &&
  (['unready', 'unplaced'].includes(one.are ?? '') ||
    one.requests === 'unanswered' ||
    (one.faults ?? one.restarts) !== undefined ||
    /waiting|terminated|restartCount/.test(pathsOf(one)) ||
    one.objects?.startsWith('HorizontalPodAutoscaler') === true);

/** It says that an app works, or that unwanted pods are gone. */
const isRepair = (one: Condition): boolean =>
  wantsSome(one)
    ? one.are === 'ready' ||
      (one.endpoints ?? one.rules ?? one.reaches ?? one.connects) !== undefined ||
      /status\.(readyReplicas|availableReplicas|numberReady)/.test(pathsOf(one))
    : one.load === 'failing' || one.pods !== undefined;

/** Only the solution can show whether a pod's files and output are meant to outlive it. */
const isInsidePod = (one: Condition): boolean => (one.in ?? one.logs ?? one.succeeds) !== undefined;

const isReplaceable = ({ metadata }: Pod): boolean =>
  metadata.ownerReferences?.some(({ kind }) => ['ReplicaSet', 'StatefulSet', 'DaemonSet'].includes(kind)) === true;

export function lastingConditionsOf(exercise: Exercise, isGoal: boolean): Condition[] {
  const { lasts, solution } = exercise;
  if (lasts === false) return [];
  const all = [...(isGoal && !('until' in exercise && exercise.until) ? [SERVED] : []), ...conditionsOf(exercise)];
  const states = all.filter((one) => !leavesOf(one).some(looksBack));
  if (lasts) return states;
  if (!isGoal && (all.some(isPassing) || !states.flatMap(leavesOf).some(isRepair))) return [];
  return solution.length > 0 ? states : states.filter((one) => !leavesOf(one).some(isInsidePod));
}

/** The pods that the conditions are about, that the reader has worked on by hand, or whose address is relied on. */
export function podsConcerned({ cluster, start }: Watch, conditions: readonly Condition[], isGoal: boolean): Pod[] {
  const meant = new Set(conditions.flatMap(leavesOf).flatMap((one) => podsMeantBy(cluster, one).map(nameOf)));
  if (meant.size === 0) return [];
  const wordsIn = (text: string): Set<string> => new Set(text.match(/(?<![=\w.-])[\w.-]+/g));
  const typed = wordsIn(changingLinesSince(cluster, terminalLengths(start)).join(' '));
  // The lesson's users would stop with the pod that they call from. A pod's own calls go on in its replacement.
  const senders = cluster.users().flatMap(({ spec, isScript }) => (isScript || spec.fromWorkload ? [] : [spec.from]));
  const named = wordsIn(stringsIn([conditions, senders]).join(' '));
  const addresses = addressesWrittenIn(cluster);
  const before = new Map(podsOf(start, 'all', { namespace: '*' }).map((pod) => [nameOf(pod), pod]));
  const standsInForApp = ({ metadata: { labels = {}, namespace } }: Pod): boolean =>
    appsOf(start).some((app) => {
      const own = Object.entries(fieldAt(app, 'spec.template.metadata.labels') ?? {});
      return app.metadata.namespace === namespace && (isGoal || own.some(([key, value]) => labels[key] === value));
    });
  const isAskedFor = (name: string): boolean =>
    conditions
      .flatMap(leavesOf)
      .some((one) => [one.pods, one.in, one.logs, one.from, one.objects?.replace(/^Pod\//, '')].includes(name));
  return podsOf(cluster, 'all', { namespace: '*' }).filter((pod) => {
    const { name = '', ownerReferences = [] } = pod.metadata;
    const old = before.get(nameOf(pod));
    if (isReplaceable(pod)) {
      // Only a StatefulSet brings back a pod of the same name.
      if (named.has(name) && ownerReferences[0]?.kind !== 'StatefulSet') return false;
      return meant.has(nameOf(pod)) || typed.has(name) || (!pod.spec?.hostNetwork && addresses.has(pod.status?.podIP));
    }
    const isNewlyBare = ownerReferences.length === 0 && (old === undefined || isReplaceable(old));
    return isNewlyBare && meant.has(nameOf(pod)) && !isAskedFor(name) && standsInForApp(pod);
  });
}

/** The IP addresses in settings, templates, policies and endpoints that were written by hand. */
function addressesWrittenIn(cluster: SimulatedCluster): Set<string | undefined> {
  const objects = [...ownObjectsOf(cluster, ['NetworkPolicy', 'EndpointSlice']).values()];
  const written = stringsIn(
    objects.map((object) => ({ ...object, metadata: object.metadata.labels, status: undefined })),
  );
  return new Set(written.flatMap((text) => text.match(/\d+(\.\d+){3}/g) ?? []));
}

export const nameOf = ({ metadata }: Pod): string => `${metadata.namespace}/${metadata.name}`;

function podsMeantBy(cluster: SimulatedCluster, condition: Condition): Pod[] {
  const { pods, logs, containers, objects, endpoints, rules, reaches, connects, load, succeeds, namespace } = condition;
  const which = pods ?? logs ?? containers ?? condition.in;
  if (which !== undefined) return which === 'all' && !wantsSome(condition) ? [] : podsOf(cluster, which, { namespace });
  const owner = objects ?? ((endpoints ?? rules) && `Service/${endpoints ?? rules}`);
  if (owner) return objectsOf(cluster, owner, { namespace }).flatMap((one) => podsBehind(cluster, one));
  if (succeeds?.includes(' exec '))
    return podsOf(cluster, 'all', { namespace: /\s(?:-n|--namespace)[ =](\S+)/.exec(succeeds)?.[1] });
  // A request may pass through any app beside the one that it is sent to.
  const ends = load
    ? cluster.users().flatMap(({ spec }) => [spec.to, spec.from ?? []].flat())
    : [reaches ?? connects ?? []].flat();
  return ends.flatMap((end) =>
    podsOf(cluster, 'all', { namespace: /^[A-Z]\w+\/([^/]+)\//.exec(end)?.[1] ?? namespace }),
  );
}
