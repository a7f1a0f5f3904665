/** How an object is doing, in a few words beside its name. */
import type { Gateway, HTTPRoute } from '../../model/api/gateway.ts';
import type {
  CronJob,
  CustomResourceDefinition,
  DaemonSet,
  Deployment,
  HorizontalPodAutoscaler,
  Ingress,
  Job,
  NetworkPolicy,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
} from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { endOf, usesOf } from '../../model/api/workload-status.ts';
import { countOf, podsOwnedBy } from '../../model/pods/pod-groups.ts';
import { podState } from '../../model/pods/pod-status.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { TEXT } from './text.ts';

export interface Summary {
  /** In about ten letters: `2 of 3`. */
  readonly short: string;
  /** As it is spoken: `2 of 3 ready`. */
  readonly long: string;
  readonly isBad?: boolean;
  /** The desired and the actual state, where those are counts. */
  readonly counts?: { readonly desired: number; readonly actual: number; readonly of: 'ready' | 'done' };
  /** `spec.replicas`, where the object can be scaled. */
  readonly replicas?: number;
}

const says = (short: string, isBad?: boolean): Summary => ({ short, long: short, isBad });

function counted(actual: number, desired: number, of: 'ready' | 'done' = 'ready'): Summary {
  const long = of === 'ready' ? TEXT.summary.ready(actual, desired) : TEXT.summary.done(actual, desired);
  return { short: TEXT.summary.of(actual, desired), long, counts: { desired, actual, of } };
}

function replicated(workload: Deployment, state: ClusterState): Summary {
  const replicas = workload.spec?.replicas ?? 1;
  return { ...counted(readyPodsOf(state, workload), replicas), replicas };
}

/** The pods are counted as the picture draws them. A workload's status follows them a moment later. */
function readyPodsOf(state: ClusterState, workload: KubernetesObject): number {
  const owners =
    workload.kind === 'Deployment' ? objectsOf(state, state.ownedBy(workload.metadata.uid ?? '')) : [workload];
  return owners.reduce((sum, owner) => sum + countOf(podsOwnedBy(state, owner), 'running'), 0);
}

/** The first of several, and how many follow. Without any it is for everything. */
const firstOf = ([first = '*', ...more]: readonly string[]): string =>
  more.length === 0 ? first : `${first} +${more.length}`;

/** A few words on the status of an object, by its kind. An object without them is shown by its name alone. */
const SUMMARIES: Readonly<Record<string, (object: never, state: ClusterState) => Summary | undefined>> = {
  Deployment: replicated,
  ReplicaSet: replicated,
  ReplicationController: replicated,
  StatefulSet: replicated,
  DaemonSet: ({ status }: DaemonSet) => counted(status?.numberReady ?? 0, status?.desiredNumberScheduled ?? 0),
  Job(job: Job) {
    const summary = counted(job.status?.succeeded ?? 0, job.spec.completions ?? job.spec.parallelism ?? 1, 'done');
    if (endOf(job)?.type === 'Failed') return { ...summary, ...says(TEXT.summary.failed, true) };
    return job.spec.suspend ? { ...summary, ...says(TEXT.summary.suspended) } : { ...summary, short: summary.long };
  },
  CronJob: ({ spec }: CronJob) => says(spec.suspend ? TEXT.summary.suspended : spec.schedule),
  Pod: (pod: Pod) => says(podState(pod).text, ['crash-loop', 'failed'].includes(podState(pod).look)),
  HorizontalPodAutoscaler(scaler: HorizontalPodAutoscaler) {
    const { name = '', current = '?', target = '' } = usesOf(scaler)[0] ?? {};
    return { short: `${current}/${target}`, long: TEXT.summary.load(name, current, target) };
  },
  PodDisruptionBudget({ status }: PodDisruptionBudget) {
    const allowed = status?.disruptionsAllowed ?? 0;
    return { short: TEXT.summary.allows(allowed), long: TEXT.summary.allowsEvictions(allowed) };
  },
  Ingress: ({ spec }: Ingress) =>
    says(
      firstOf(
        spec?.rules?.flatMap(({ host = '', http }) => http?.paths.map(({ path = '/' }) => host + path) ?? []) ?? [],
      ),
    ),
  Gateway: ({ status }: Gateway) => says(status?.addresses?.[0]?.value ?? '–'),
  HTTPRoute: ({ spec }: HTTPRoute) => says(firstOf(spec?.hostnames ?? [])),
  NetworkPolicy({ spec }: NetworkPolicy) {
    const { matchLabels = {}, matchExpressions = [] } = spec?.podSelector ?? {};
    const labels = Object.entries(matchLabels).map((label) => label.join('='));
    return says(firstOf([...labels, ...matchExpressions.map(({ key }) => key)]));
  },
  PersistentVolumeClaim: ({ metadata, status }: PersistentVolumeClaim) =>
    says(metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending'), status?.phase === 'Lost'),
  // While it is bound, its claim stands for it.
  PersistentVolume: ({ status: { phase = 'Pending' } = {} }: PersistentVolume) =>
    phase === 'Bound' || phase === 'Pending' ? undefined : says(phase, phase === 'Failed'),
  // An install file may bring dozens of definitions that nobody uses.
  CustomResourceDefinition(definition: CustomResourceDefinition, state) {
    const { length } = keysOfDefinition(state, definition);
    return length > 0 || state.keysOfKind(definition.kind).length === 1 ? says(TEXT.summary.stored(length)) : undefined;
  },
};

export const summaryOf = (state: ClusterState, object: KubernetesObject): Summary | undefined =>
  Object.hasOwn(SUMMARIES, object.kind) ? SUMMARIES[object.kind]?.(object as never, state) : undefined;

/** The keys of the custom resources of one definition. */
export function keysOfDefinition(state: ClusterState, { spec: { group, names } }: CustomResourceDefinition): string[] {
  const named = [...state.keysOfKind(names.kind), ...state.keysOfKind(`${names.kind}.${group}`)];
  return named.filter((key) => state.object(key)?.apiVersion.startsWith(`${group}/`));
}
