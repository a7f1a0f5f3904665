/** The target of a task is what its solution adds, as far as the task asks for it. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { isSystemKey, keyIn } from '../../model/objects/keys.ts';
import type { Target, WantedPods } from '../../model/pictures/target.ts';
import { filled } from '../../model/steps/steps.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import type { StopData } from '../format/calls.ts';
import type { Task } from '../format/lesson.ts';
import { refersTo } from '../format/references.ts';
import { editedIn } from '../format/stop-files.ts';
import { solvedFrom } from './solved-stages.ts';

const KEEP_PODS = ['Deployment', 'StatefulSet', 'DaemonSet'];
/** Other kinds count where a task's condition names them. */
const USUAL_KINDS = [
  ...KEEP_PODS,
  ...['Pod', 'Job', 'CronJob', 'Service', 'Ingress', 'NetworkPolicy', 'ConfigMap', 'Secret', 'PersistentVolumeClaim'],
  ...['HorizontalPodAutoscaler', 'PodDisruptionBudget', 'Role', 'RoleBinding', 'ResourceQuota', 'LimitRange'],
];
/** A task may be done before its new pods have nodes. */
const SCHEDULED_WITHIN_MS = 2_000;
const NO_TARGET: Target = { objects: [], workloads: [] };

/** One for each task of the stop, which began with the cluster `start`. None if its solution no longer works. */
export function targetsOf(start: SimulatedCluster, { stop, names }: StopData): Target[] {
  const tasks = filled(stop.tasks ?? [], names);
  // Playing a solution can take long, as when it starts an app's own code.
  const stages = tasks.some(({ target }) => target !== false) ? solvedFrom(start, tasks)?.stages : undefined;
  const shown = [stop.example, ...editedIn(stop).map((name) => start.laptopFile(name))];
  return tasks.map((task, i) => {
    const before = stages?.[i];
    const after = stages?.[i + 1]?.fork();
    if (task.target === false || before === undefined || after === undefined) return NO_TARGET;
    after.advance(SCHEDULED_WITHIN_MS);
    return targetOf(task, shown, before, after);
  });
}

/** `shown` is the code that the reader sees beside the task. */
function targetOf(
  task: Task,
  shown: readonly (string | undefined)[],
  before: SimulatedCluster,
  after: SimulatedCluster,
): Target {
  const conditions = [task.until].flat();
  const kinds = new Set([...USUAL_KINDS, ...conditions.flatMap(({ objects }) => objects?.split('/')[0] ?? [])]);
  const known = new Set(objectsIn(before, kinds).map(keyIn));
  // A name that the reader was never told is theirs to choose, or to find out.
  const told = [shown, task.example, task.told === 'all' ? task.until : task.told];
  const objects = objectsIn(after, kinds).filter(
    (one) => !known.has(keyIn(one)) && !controllerOf(one) && refersTo(told, one.metadata.name),
  );
  const drawn = new Set([...known, ...objects.map(keyIn)]);
  const needsNodes = conditions.some(({ pods, node, count }) => pods && node && count !== 0);
  const workloads = objectsIn(after, KEEP_PODS)
    .filter((one) => drawn.has(keyIn(one)))
    .flatMap((workload): WantedPods[] => {
      const had = placedPods(before, workload);
      const pods = placedPods(after, workload);
      // The extra pods of a rollout are not what anybody has asked for.
      const wanted = pods.slice(0, Number(fieldAt(workload, 'spec.replicas') ?? pods.length));
      const isAskedFor = wanted.length > had.length || (needsNodes && nodesOf(wanted) !== nodesOf(had));
      return isAskedFor ? [{ owner: keyIn(workload), pods: wanted, needsNodes }] : [];
    });
  return { objects, workloads };
}

const objectsIn = (cluster: SimulatedCluster, kinds: Iterable<string>): KubernetesObject[] =>
  [...kinds]
    .flatMap((kind) => cluster.list(kind))
    .filter((one) => !isSystemKey(keyIn(one)) && !one.metadata.deletionTimestamp);

function placedPods(cluster: SimulatedCluster, { metadata: { uid } }: KubernetesObject): Pod[] {
  const sets = cluster.list('ReplicaSet').filter((set) => controllerOf(set)?.uid === uid);
  const owners = [uid, ...sets.map(({ metadata }) => metadata.uid)];
  const pods = objectsIn(cluster, ['Pod']) as Pod[];
  return pods.filter((pod) => pod.spec.nodeName && owners.includes(controllerOf(pod)?.uid));
}

const nodesOf = (pods: readonly Pod[]): string =>
  pods
    .map(({ spec }) => spec.nodeName)
    .sort()
    .join();
