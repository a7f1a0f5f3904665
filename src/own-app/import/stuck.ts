/** Which workloads of an app are not ready, why, and whether the model may be to blame. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Container, ContainerStatus, Pod } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { listAt, valueAt } from '../../model/api/unvalidated.ts';
import type { Trouble } from '../../model/import/protocol.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podState, whyUnschedulable } from '../../model/pods/pod-status.ts';
import { errorIn } from '../shared/start-errors.ts';
import { fieldsOf } from './survey.ts';

export interface Stuck {
  readonly workload: KubernetesObject;
  readonly trouble: Trouble;
  /** Those that are not ready, or do not listen. */
  readonly pods: readonly Pod[];
  /** The containers that the trouble names. */
  readonly doubtful: readonly Container[];
}

/** With `mustEnd`, as for the hooks that Helm has given up on, a pod that still runs is stuck too. */
export function stuckOf(cluster: SimulatedCluster, workloads: readonly KubernetesObject[], mustEnd = false): Stuck[] {
  const fine = mustEnd ? ['succeeded'] : ['running', 'succeeded'];
  const all = (cluster.list('Pod') as Pod[]).filter((pod) => !fine.includes(podState(pod).look));
  return workloads.flatMap((workload) => {
    const { kind } = workload;
    if (kind === 'CronJob') return [];
    const pods = all.filter((one) => isOwnedBy(cluster, one, workload));
    const [pod] = pods;
    const failure = listAt(workload, 'status', 'conditions').find(({ type }) => type === 'ReplicaFailure');
    const hasNone =
      kind !== 'Pod' && !['readyReplicas', 'numberReady', 'succeeded'].some((one) => valueAt(workload, 'status', one));
    const why = pod
      ? whyNotReady(cluster, pod)
      : (failure?.message ?? (hasNone && warningsOf(cluster, workload).at(-1)));
    if (!why) return [];
    const doubtful = pod ? doubtfulOf(cluster, pod) : [];
    const containers = doubtful.length > 0 && { containers: doubtful.map(({ name }) => name) };
    return { workload, pods, doubtful, trouble: { key: keyIn(workload), why: String(why), ...containers } };
  });
}

export const isOwnedBy = (cluster: SimulatedCluster, pod: Pod, workload: KubernetesObject): boolean =>
  lineageOf(cluster, pod).some(({ metadata }) => metadata.uid === workload.metadata.uid);

function lineageOf(cluster: SimulatedCluster, object: KubernetesObject): KubernetesObject[] {
  const { kind, name = '' } = controllerOf(object) ?? {};
  const owner = kind && cluster.get(kind, object.metadata.namespace ?? null, name);
  return [object, ...(owner ? lineageOf(cluster, owner) : [])];
}

/** A write that has lost a race is retried, and a pod that has a node is past the scheduler's objections. */
export const isOutdated = (event: unknown, object: unknown): boolean =>
  String(valueAt(event, 'message')).includes('the object has been modified') ||
  (valueAt(event, 'reason') === 'FailedScheduling' && Boolean(valueAt(object, 'spec', 'nodeName')));

export const warningsOf = (cluster: SimulatedCluster, object: KubernetesObject): string[] =>
  cluster
    .eventsOf({ kind: object.kind, name: object.metadata.name, namespace: object.metadata.namespace })
    .filter((event) => valueAt(event, 'type') === 'Warning' && !isOutdated(event, object))
    .map((event) => String(valueAt(event, 'message')).trim());

/** The containers that are not ready, or else those that do not end. */
function stuckIn(pod: Pod): readonly ContainerStatus[] {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const unready = [...initContainerStatuses, ...containerStatuses].filter(({ ready }) => !ready);
  return podState(pod).look === 'running' ? containerStatuses : unready;
}

function whyNotReady(cluster: SimulatedCluster, pod: Pod): string {
  const { name, namespace = '' } = pod.metadata;
  const [stuck] = stuckIn(pod);
  const { text, look } = podState(pod);
  const warnings = warningsOf(cluster, pod);
  const logged = (): string | undefined => errorIn(cluster.logs(namespace, name, stuck?.name));
  // The log of a container that the kubelet has killed does not say why.
  const probed = warnings.findLast((message) => /^(Liveness|Startup) probe/.test(message));
  const hasCrashed = stuck?.restartCount || look === 'failed';
  const detail =
    whyUnschedulable(pod) ||
    (hasCrashed && (probed ?? logged())) ||
    stuck?.state?.waiting?.message ||
    warnings.at(-1) ||
    (stuck && logged());
  return detail ? `${text}: ${detail}` : text;
}

/** Whether it runs a script of the app's own, in which the model can only imitate the image's programs. */
export function hasScript(container: Container): boolean {
  const { lifecycle, livenessProbe, readinessProbe, startupProbe } = container;
  return (
    [lifecycle?.postStart, livenessProbe, readinessProbe, startupProbe].some((one) => one?.exec) ||
    startsWithScript(container)
  );
}

export const startsWithScript = ({ command, args }: Container): boolean =>
  [command, args].flat().some((word) => /(^|[/.])(ba|a|da)?sh$|\.(py|[cm]?js|rb|pl|php)$/.test(String(word)));

export const hasAssumptions = (cluster: SimulatedCluster, { metadata }: Pod, { name }: Container): boolean =>
  /^orrery: /m.test(cluster.logs(metadata.namespace ?? '', metadata.name, name));

/** Those that have been started and fail, in a script or after the model has had to assume something about them. */
export function doubtfulOf(cluster: SimulatedCluster, pod: Pod): Container[] {
  const { annotations } = pod.metadata;
  const started = stuckIn(pod).filter(({ state, lastState }) => {
    const ended = state?.terminated ?? lastState?.terminated;
    return (state?.running || ended) && ended?.reason !== 'OOMKilled';
  });
  return [...(pod.spec.initContainers ?? []), ...pod.spec.containers].filter((container) => {
    // Whoever has described an image knows it best.
    const description = annotations?.[`image.orrery/${container.name}`];
    const { inherit, assumeHealthy } = description === undefined ? { inherit: true } : fieldsOf(description);
    if (!inherit || assumeHealthy || !started.some((one) => one.name === container.name)) return false;
    const mayBeScript = hasEndedByItself(cluster, pod, container) ? startsWithScript(container) : hasScript(container);
    return mayBeScript || hasAssumptions(cluster, pod, container);
  });
}

/** No probe and no hook is to blame for that. */
function hasEndedByItself(cluster: SimulatedCluster, pod: Pod, { name }: Container): boolean {
  const { state, lastState } = stuckIn(pod).find((one) => one.name === name) ?? {};
  const wasKilled = warningsOf(cluster, pod).some((message) =>
    /^((Liveness|Startup) probe|PostStartHook)/.test(message),
  );
  return (state?.terminated ?? lastState?.terminated) !== undefined && !wasKilled;
}
