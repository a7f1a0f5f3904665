/** Finds liveness probes that run a command and fail in the model, which may happen long after their pods are ready. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Container, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { valueAt } from '../../model/api/unvalidated.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { doubtfulOf, isOwnedBy, type Stuck, warningsOf } from './stuck.ts';

const LONGEST_DELAY_SECONDS = 300;

const readyPodsIn = (cluster: SimulatedCluster): Pod[] =>
  (cluster.list('Pod') as Pod[]).filter(({ status }) => status?.containerStatuses?.every(({ ready }) => ready));

const failureOf = (cluster: SimulatedCluster, pod: Pod): string | undefined =>
  warningsOf(cluster, pod).findLast((message) => message.startsWith('Liveness probe'));

function isKilled(cluster: SimulatedCluster, { metadata }: Pod, container: Container): boolean {
  return cluster
    .eventsOf({ kind: 'Pod', name: metadata.name, namespace: metadata.namespace })
    .some((event) => String(valueAt(event, 'message')).startsWith(`Container ${container.name} failed liveness`));
}

/** Whether such a probe has yet to run, or has failed and may still do so often enough. `readyAt` notes each pod's first sighting. */
export function awaitsLiveness(cluster: SimulatedCluster, readyAt: Map<string, number>): boolean {
  const awaited = readyPodsIn(cluster).filter((pod) => {
    const { uid = '' } = pod.metadata;
    if (!readyAt.has(uid)) readyAt.set(uid, cluster.now);
    const seconds = (cluster.now - (readyAt.get(uid) as number)) / 1000;
    return pod.spec.containers.some((container) => {
      const { exec, initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = container.livenessProbe ?? {};
      if (!exec || initialDelaySeconds > LONGEST_DELAY_SECONDS || isKilled(cluster, pod, container)) return false;
      return seconds <= initialDelaySeconds + periodSeconds * (failureOf(cluster, pod) ? failureThreshold + 1 : 1);
    });
  });
  return awaited.length > 0;
}

/** The workloads that are ready just now, between two restarts by such a probe. */
export function killedOf(cluster: SimulatedCluster, workloads: readonly KubernetesObject[]): Stuck[] {
  const killed = readyPodsIn(cluster).flatMap((pod) => {
    const doubtful = doubtfulOf(cluster, pod).filter((one) => one.livenessProbe?.exec && isKilled(cluster, pod, one));
    return doubtful.length > 0 ? { pod, doubtful } : [];
  });
  return workloads.flatMap((workload) => {
    const found = killed.find(({ pod }) => isOwnedBy(cluster, pod, workload));
    if (found === undefined) return [];
    const { pod, doubtful } = found;
    const containers = doubtful.map(({ name }) => name);
    return {
      workload,
      doubtful,
      trouble: { key: keyIn(workload), why: failureOf(cluster, pod) ?? '', containers },
      pods: (cluster.list('Pod') as Pod[]).filter((one) => isOwnedBy(cluster, one, workload)),
    };
  });
}
