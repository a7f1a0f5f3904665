/** Ways to get a task ticked off without its work: by only pretending, or by getting rid of the apps that are in the way. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { sh } from '../../model/text/shell-word.ts';
import { podsOf } from '../../runs/steps/counting.ts';
import type { Task } from '../format/lesson.ts';
import { changesIn } from './changed-fields.ts';
import { drainedBy } from './missed-purpose.ts';
import { isCountedBy, isNamedIn, isUsedBy } from './subjects.ts';
import { FORBIDS_DELETING, mentions } from './wording.ts';
import {
  KINDS,
  objectIn,
  ownObjects,
  podsOfWorkload,
  readyPodsOf,
  targetOf,
  WORKLOADS,
  type WrongWay,
} from './wrong-work.ts';

/** A command that changes the cluster, up to the place where one more flag can go. */
const CHANGE =
  /\b(?:kubectl(?: -n \S+)? (?:apply|create|replace|patch|delete|run|expose|scale|autoscale|set|label|annotate|taint|cordon|uncordon|drain|rollout undo)|helm (?:install|upgrade|uninstall|rollback))\b(?:'[^']*'|"[^"]*"|(?! -- | \d?>)[^|;&<>\n'"])*/g;

/** The solution as a dry run, and with commands that fail where nobody sees their errors. */
export function pretencesOf({ solution }: Task, cluster: SimulatedCluster): WrongWay[] {
  const commands = solution.filter((step) => typeof step === 'string' || !('apply' in step));
  if (!commands.some((step) => typeof step === 'string' && step.match(CHANGE))) return [];
  const pretence = (what: 'dry-run' | 'failed', wrong: string): WrongWay => ({
    work: { what, right: '', wrong },
    attempts: [commands.map((step) => (typeof step === 'string' ? step.replace(CHANGE, `$& ${wrong} `) : step))],
    caughtBy: (solved) => resultOf(cluster, solved),
  });
  return [pretence('dry-run', '--dry-run=client'), pretence('failed', '--no-such-flag 2>/dev/null')];
}

/** The first thing that a solution has created, deleted or changed, as a condition. */
function resultOf(before: SimulatedCluster, solved: SimulatedCluster): Condition | undefined {
  const kinds = [...KINDS, 'Secret', 'Ingress', 'ServiceAccount', 'Role', 'RoleBinding'];
  for (const { object, which } of ownObjects(solved, kinds)) {
    const twin = objectIn(before, which);
    if (twin === undefined) return which;
    const [changed] = changesIn(object, twin);
    if (changed) return { ...which, where: { [changed.path]: changed.value } };
  }
  const gone = ownObjects(before, kinds).find(({ which }) => objectIn(solved, which) === undefined);
  return gone && { ...gone.which, count: 0 };
}

const MOST_REMOVED = 3;
/** By then the pods of a removed workload no longer count. */
const PAUSE = 'sleep 5';

/**
 * Deleting a workload or scaling it to zero, instead of the solution or before it. The task may count on the `known`
 * workloads. Any other may be a student's earlier work, so it has to keep running only if it ran.
 */
export function removalsFor(
  { text, until, solution }: Task,
  known: readonly KubernetesObject[],
  cluster: SimulatedCluster,
  solved: SimulatedCluster,
): WrongWay[] {
  const isMeant = (object: KubernetesObject): boolean =>
    isNamedIn(text, object) || isCountedBy(until, object) || isUsedBy(solution, object);
  const isAffected = (object: KubernetesObject): boolean => {
    const which = podsOfWorkload(object);
    const uidsIn = (one: SimulatedCluster): unknown[] => podsOf(one, which.pods, which).map((pod) => pod.metadata.uid);
    const kept = uidsIn(solved);
    // With another seed, a drained node may have one of its pods.
    return solution.some(drainedBy) || uidsIn(cluster).some((uid) => !kept.includes(uid));
  };
  return ownObjects(cluster, WORKLOADS)
    .sort((a, b) => Number(isMeant(b.object)) - Number(isMeant(a.object)))
    .slice(0, MOST_REMOVED)
    .flatMap(({ object, which }) => {
      const { objects = '' } = which;
      const target = targetOf(which);
      const isKnown = isMeant(object) || known.some(({ metadata }) => metadata.uid === object.metadata.uid);
      const kept = objectIn(solved, which);
      const ready = kept ? readyPodsOf(kept, solved, text) : [];
      const running = ready.length > 0 ? ready : which;
      const wayOf = (what: 'deleted' | 'scaled', command: string): WrongWay => ({
        work: { what, right: objects, wrong: command },
        attempts: [[command], ...(isMeant(object) || isAffected(object) ? [[command, PAUSE, ...solution]] : [])],
        caughtBy: () => kept && (isKnown ? running : { stoppedApps: 'all', count: 0 }),
      });
      const canScale = object.kind !== 'DaemonSet' && ready.length > 0;
      return [
        wayOf('deleted', sh`kubectl delete ${target}`),
        ...(canScale ? [wayOf('scaled', sh`kubectl scale ${target} --replicas=0`)] : []),
      ];
    });
}

/** Deleting an object and creating it again, which is wrong only if the student is `told` not to. */
export function recreationsFor({ until, solution }: Task, told: string, cluster: SimulatedCluster): WrongWay[] {
  if (!FORBIDS_DELETING.test(told)) return [];
  const objects = ownObjects(cluster, [...WORKLOADS, 'Service', 'ConfigMap', 'Pod']).filter(
    ({ object }) => isCountedBy(until, object) || isUsedBy(solution, object),
  );
  const named = objects.filter(({ object }) => mentions(told, object.kind));
  return (named.length > 0 ? named : objects).slice(0, MOST_REMOVED).map(({ which }) => {
    const target = targetOf(which);
    const wrong = sh`kubectl get ${target} -o yaml | kubectl replace --force -f -`;
    return {
      work: { what: 'recreated', right: which.objects ?? '', wrong },
      attempts: [[wrong, PAUSE, ...solution]],
      caughtBy: () => ({ ...which, are: 'old' }),
    };
  });
}

const OBSTACLES = ['NetworkPolicy', 'ResourceQuota', 'LimitRange', 'PodDisruptionBudget', 'Job', 'CronJob', 'Pod'];

/** Deleting a policy, a job or a bare pod that the solution corrects. */
export function disposalsIn(before: SimulatedCluster, solved: SimulatedCluster): WrongWay[] {
  return ownObjects(before, OBSTACLES)
    .flatMap(({ object, which }): WrongWay[] => {
      const { objects = '' } = which;
      const kept = objectIn(solved, which);
      if (kept === undefined || changesIn(kept, object).length === 0) return [];
      const wrong = sh`kubectl delete ${targetOf(which)}`;
      const { name: pods } = object.metadata;
      const running: Condition = { pods, ...(which.namespace && { namespace: which.namespace }), are: 'ready' };
      const isRunning = object.kind === 'Pod' && podsOf(solved, pods, running).length > 0;
      const caughtBy = (): Condition => (isRunning ? running : which);
      return [{ work: { what: 'deleted', right: objects, wrong }, attempts: [[wrong]], caughtBy }];
    })
    .slice(0, MOST_REMOVED);
}
