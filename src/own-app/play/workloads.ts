/** The workloads of an app, and the state of their pods. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { conditionOf } from '../../model/api/conditions.ts';
import type { DaemonSet, Deployment, Node, Pod, Service } from '../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted, type KubernetesObject } from '../../model/api/object.ts';
import { appMapOf } from '../../model/apps/app-map.ts';
import type { Unready } from '../../model/drill/survey.ts';
import { groupBy } from '../../model/lists.ts';
import { isMeantToRun, ownersOfSelectedPods, workloadsBehind } from '../../model/network/service-workloads.ts';
import { isAssumed } from '../../model/objects/assumed.ts';
import { isSystemKey, keyIn, keyOf, splitKey } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { hasEnded, podState, whyUnschedulable } from '../../model/pods/pod-status.ts';
import { errorIn } from '../shared/start-errors.ts';
import { whyUnplaced } from './diagnosed.ts';

export function objectAt<T extends KubernetesObject>(cluster: SimulatedCluster, key: string): T | undefined {
  const { kind, namespace, name } = splitKey(key);
  return cluster.get(kind, namespace, name) as T | undefined;
}

const keepsRunning = (workload: KubernetesObject): boolean =>
  workload.kind === 'Pod' ? (workload as Pod).spec.restartPolicy === 'Always' : !workload.kind.endsWith('Job');

/** The workloads that should be running all the time. Of what an import has assumed, only the app's servers count. */
export const appOf = (cluster: SimulatedCluster): KubernetesObject[] =>
  appMapOf(cluster).workloads.filter(
    (one) => keepsRunning(one) && isMeantToRun(one) && (one.kind === 'StatefulSet' || !isAssumed(one)),
  );

export const workloadsOf = (cluster: SimulatedCluster): string[] => appOf(cluster).map(keyIn);

/** A ReplicaSet counts as its Deployment, and a pod without a controller as itself. */
export function workloadOf(cluster: SimulatedCluster, pod: Pod): string {
  const { namespace = '' } = pod.metadata;
  const owner = controllerOf(pod);
  if (owner === undefined || !/^(Replica|Stateful|Daemon)Set$|^ReplicationController$/.test(owner.kind))
    return keyIn(pod);
  const set = cluster.get(owner.kind, namespace, owner.name);
  const outer = set && controllerOf(set);
  return outer?.kind === 'Deployment'
    ? keyOf(outer.kind, namespace, outer.name)
    : keyOf(owner.kind, namespace, owner.name);
}

export type PodsByWorkload = ReadonlyMap<string, readonly Pod[]>;

export function podsByWorkload(cluster: SimulatedCluster): PodsByWorkload {
  const pods = (cluster.list('Pod') as Pod[]).filter((pod) => !hasEnded(pod));
  return groupBy(pods, (pod) => workloadOf(cluster, pod));
}

export const isReady = (pod: Pod): boolean =>
  !isBeingDeleted(pod) &&
  (pod.status?.conditions ?? []).some(({ type, status }) => type === 'Ready' && status === 'True');

export function replicasOf(workload: KubernetesObject | undefined): number {
  if (workload?.kind === 'DaemonSet') return (workload as DaemonSet).status?.desiredNumberScheduled ?? 0;
  return (workload as Deployment | undefined)?.spec?.replicas ?? 1;
}

export const probeDelayOf = (workload: KubernetesObject): number =>
  Math.max(
    0,
    ...(podTemplateOf(workload)?.spec?.containers ?? [])
      .flatMap(({ readinessProbe, startupProbe }) => [readinessProbe, startupProbe])
      .map((probe) => probe?.initialDelaySeconds ?? 0),
  );

/** Why the API server refuses its new pods, such as a quota. */
export const refusalOf = (workload: Deployment | undefined): string | undefined =>
  conditionOf(workload, 'ReplicaFailure')?.message;

/** A workload that lacks a ready pod, or has one that is `waiting`. */
export interface Shortfall extends Pick<Unready, 'workload' | 'ready' | 'wanted'> {
  readonly waiting?: Pod;
}

export function shortfallsAmong(cluster: SimulatedCluster, workloads: readonly string[]): Shortfall[] {
  const groups = podsByWorkload(cluster);
  return workloads.flatMap((workload): Shortfall | [] => {
    const pods = groups.get(workload) ?? [];
    const ready = pods.filter(isReady).length;
    const wanted = replicasOf(objectAt(cluster, workload));
    const waiting = pods.find((pod) => !isReady(pod) && !isBeingDeleted(pod));
    return ready >= wanted && waiting === undefined ? [] : { workload, ready, wanted, waiting };
  });
}

/** With what Kubernetes says about it. */
export function reported(cluster: SimulatedCluster, { waiting, ...counts }: Shortfall): Unready {
  if (waiting !== undefined) return { ...counts, ...whyWaiting(cluster, waiting) };
  return { ...counts, message: refusalOf(objectAt(cluster, counts.workload)) ?? lastWarning(cluster, counts.workload) };
}

/** The Jobs with a pod that cannot start. They are not drilled, but the app may need them, as it needs a migration. */
export function blockedJobsIn(cluster: SimulatedCluster): Unready[] {
  const blocked = (cluster.list('Pod') as Pod[]).flatMap((pod): Unready | [] => {
    const { kind, name = '' } = controllerOf(pod) ?? {};
    const workload = keyOf('Job', pod.metadata.namespace, name);
    if (kind !== 'Job' || pod.status?.phase !== 'Pending' || isBeingDeleted(pod) || isSystemKey(workload)) return [];
    const why = whyWaiting(cluster, pod);
    return why.unschedulable || CANNOT_START.test(why.status ?? '') ? { workload, ready: 0, wanted: 1, ...why } : [];
  });
  return [...new Map(blocked.map((one) => [one.workload, one])).values()];
}

const CANNOT_START = /ErrImage|ImagePullBackOff|InvalidImageName|CreateContainer/;

function whyWaiting(cluster: SimulatedCluster, pod: Pod): Omit<Unready, 'workload' | 'ready' | 'wanted'> {
  const status = podState(pod).text;
  const error = errorOfCrash(cluster, pod);
  if (error) return { status, message: error, hasCrashed: true };
  const refusal = whyUnschedulable(pod);
  if (refusal === undefined) return { status, message: lastWarning(cluster, keyIn(pod)) };
  const [message = ''] = refusal.split(/ (?:no new claims|preemption:)/);
  return { status, message, unschedulable: whyUnplaced(cluster, pod).fate };
}

/** The kubelet says only that it backs off. The log of a container that was killed, though, does not say why. */
function errorOfCrash(cluster: SimulatedCluster, pod: Pod): string | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const events = cluster.eventsOf(splitKey(keyIn(pod))) as readonly { message?: string }[];
  const probed = events.findLast(({ message = '' }) => /^(Liveness|Startup) probe/.test(message));
  for (const { name, ready, state, lastState } of [...initContainerStatuses, ...containerStatuses]) {
    const ended = state?.terminated ?? lastState?.terminated;
    if (ready || ended === undefined) continue;
    if (ended.reason === 'OOMKilled') return ended.reason;
    const log = cluster.logs(pod.metadata.namespace ?? '', pod.metadata.name, name);
    return probed?.message ?? ended.message ?? errorIn(log);
  }
  return undefined;
}

function lastWarning(cluster: SimulatedCluster, key: string): string | undefined {
  const events = cluster.eventsOf(splitKey(key)) as readonly { type?: string; message?: string }[];
  return events.findLast(({ type }) => type === 'Warning')?.message;
}

export function workloadsOfService(cluster: SimulatedCluster, key: string): string[] {
  const service = objectAt<Service>(cluster, key);
  if (service === undefined) return [];
  const meant = workloadsBehind(cluster, service).filter(
    (one) => one.kind !== 'Pod' && controllerOf(one)?.kind !== 'Deployment',
  );
  return [...new Set([...meant, ...ownersOfSelectedPods(cluster, service)].map(keyIn))];
}

/** The workers, and any node of the control plane that the app runs on. */
export function nodesFor(cluster: SimulatedCluster, workloads: readonly string[]): Node[] {
  const groups = podsByWorkload(cluster);
  const pods = workloads.flatMap((key) => (key.startsWith('DaemonSet/') ? [] : (groups.get(key) ?? [])));
  const used = new Set(pods.map(({ spec }) => spec.nodeName));
  return (cluster.list('Node') as Node[]).filter(
    ({ metadata: { name, labels } }) =>
      cluster.kernel.machines.get(name)?.powered &&
      (used.has(name) || labels?.['node-role.kubernetes.io/control-plane'] === undefined),
  );
}
