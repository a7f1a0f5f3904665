import type {
  Container,
  ContainerStatus,
  Deployment,
  EndpointSlice,
  Event,
  Lease,
  Node,
  Pod,
  PodCondition,
  ReplicaSet,
} from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { distinctKindOf } from '../../api/kinds/index.ts';
import type { What } from './happening.ts';

/** What a committed write has changed, and the reason that it gives. */
export interface Written {
  readonly what: What;
  readonly detail?: string;
}

/** A committed write: the object before it and after it; one of them is missing when it was made or removed. */
export interface Write {
  readonly before?: KubernetesObject;
  readonly after?: KubernetesObject;
}

/** What a write means; undefined for bookkeeping that nobody needs to hear of. */
export function written(write: Write): Written | undefined {
  const kind = distinctKindOf((write.after ?? write.before) as KubernetesObject);
  if (QUIET.has(kind)) return undefined;
  const known = KINDS[kind];
  return known === undefined ? plainly(write) : known(write);
}

/** Kinds that only keep books. */
const QUIET: ReadonlySet<string> = new Set(['ControllerRevision', 'Endpoints']);

const KINDS: Readonly<Record<string, (write: Write) => Written | undefined>> = {
  Pod: ({ before, after }) => podWritten(before as Pod | undefined, after as Pod | undefined),
  Node: ({ before, after }) => nodeWritten(before as Node | undefined, after as Node | undefined),
  ReplicaSet: (write) => setWritten(write),
  Deployment: (write) => deploymentWritten(write),
  DaemonSet: (write) => withoutStatus(write),
  ReplicationController: (write) => withoutStatus(write),
  EndpointSlice: (write) => sliceWritten(write),
  Lease: (write) => leaseWritten(write),
  Event: ({ before, after }) => (before === undefined ? eventWritten(after as Event | undefined) : undefined),
};

function plainly({ before, after }: Write): Written {
  if (before === undefined) return { what: 'object-made' };
  if (after === undefined) return { what: 'object-gone' };
  return { what: isEnding(before, after) ? 'object-ending' : 'object-changed' };
}

/** Counts in a status follow from what is told anyway. */
function withoutStatus(write: Write): Written | undefined {
  const { before, after } = write;
  const isCounting = before !== undefined && before.metadata.generation === after?.metadata.generation;
  return isCounting ? undefined : plainly(write);
}

export const isEnding = (before: KubernetesObject, after: KubernetesObject): boolean =>
  before.metadata.deletionTimestamp === undefined && after.metadata.deletionTimestamp !== undefined;

// --- pods ------------------------------------------------------------------------------------------------------------

const STATIC = 'kubernetes.io/config.mirror';

function podWritten(old: Pod | undefined, pod: Pod | undefined): Written | undefined {
  if ((pod ?? old)?.metadata.annotations?.[STATIC] !== undefined && (pod === undefined || old === undefined))
    return undefined;
  if (pod === undefined) return { what: 'pod-gone' };
  if (old === undefined) return { what: 'pod-made' };
  if (!old.spec?.nodeName && pod.spec?.nodeName) return { what: 'pod-placed' };
  if (isEnding(old, pod)) return { what: 'pod-ending' };
  const waits = condition(pod, 'PodScheduled');
  if (waits?.status === 'False' && condition(old, 'PodScheduled')?.message !== waits.message)
    return { what: 'pod-waits', detail: waits.message };
  const [was, is] = [condition(old, 'Ready')?.status, condition(pod, 'Ready')?.status];
  if (was !== 'True' && is === 'True') return { what: 'pod-ready' };
  if (was === 'True' && is === 'False') return { what: 'pod-unready' };
  return containerWritten(old, pod) ?? phaseWritten(old, pod);
}

function phaseWritten(old: Pod, pod: Pod): Written | undefined {
  const { phase } = pod.status ?? {};
  if (phase === old.status?.phase) return undefined;
  if (phase === 'Running') return { what: 'pod-runs' };
  if (phase === 'Succeeded' || phase === 'Failed') return { what: 'pod-done', detail: pod.status?.reason ?? phase };
  return undefined;
}

/** News of the containers of a pod: one that waits for a reason, or has been started again. */
function containerWritten(old: Pod, pod: Pod): Written | undefined {
  const before = new Map(statusesOf(old).map((status) => [status.name, status]));
  for (const status of statusesOf(pod)) {
    const was = before.get(status.name);
    const reason = status.state?.waiting?.reason;
    if (reason !== undefined && reason !== was?.state?.waiting?.reason && !STARTING.has(reason))
      return { what: IMAGE_FAILURES.has(reason) ? 'image-fails' : 'container-waits', detail: reason };
    if (was !== undefined && status.restartCount > was.restartCount) return { what: 'container-ended' };
  }
  return undefined;
}

const STARTING: ReadonlySet<string> = new Set(['ContainerCreating', 'PodInitializing']);
export const IMAGE_FAILURES: ReadonlySet<string> = new Set([
  'ErrImagePull',
  'ImagePullBackOff',
  'InvalidImageName',
  'ErrImageNeverPull',
]);

export const statusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

export const condition = (object: Pod | Node, type: string): PodCondition | undefined =>
  (object.status?.conditions as readonly PodCondition[] | undefined)?.find((entry) => entry.type === type);

// --- what makes pods -------------------------------------------------------------------------------------------------

function setWritten(write: Write): Written | undefined {
  const [old, set] = [write.before as ReplicaSet | undefined, write.after as ReplicaSet | undefined];
  if (set === undefined || old === undefined) return old === undefined ? { what: 'set-made' } : { what: 'object-gone' };
  if (old.spec?.replicas !== set.spec?.replicas) return { what: 'set-scaled' };
  return withoutStatus(write);
}

function deploymentWritten(write: Write): Written | undefined {
  const [old, deployment] = [write.before as Deployment | undefined, write.after as Deployment | undefined];
  if (old === undefined || deployment === undefined || old.metadata.generation !== deployment.metadata.generation)
    return plainly(write);
  const stuck = deployment.status?.conditions?.find(({ type }) => type === 'Progressing');
  const was = old.status?.conditions?.find(({ type }) => type === 'Progressing');
  if (stuck?.status === 'False' && was?.status !== 'False') return { what: 'rollout-stuck', detail: stuck.reason };
  const counts = ({ status }: Deployment): string =>
    `${status?.availableReplicas ?? 0} ${status?.updatedReplicas ?? 0}`;
  return counts(old) === counts(deployment) ? undefined : { what: 'copies-counted' };
}

export const imagesOf = (containers: readonly Container[] | undefined): string =>
  (containers ?? []).map(({ image }) => image).join(', ');

// --- services, nodes, leaders ----------------------------------------------------------------------------------------

export const readyIn = (slice: KubernetesObject | undefined): number =>
  ((slice as EndpointSlice | undefined)?.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
    .length;

function sliceWritten({ before, after }: Write): Written | undefined {
  return before !== undefined && readyIn(before) === readyIn(after) ? undefined : { what: 'endpoints-listed' };
}

function nodeWritten(old: Node | undefined, node: Node | undefined): Written | undefined {
  if (node === undefined) return { what: 'object-gone' };
  if (old === undefined) return { what: 'node-joined' };
  const [was, is] = [condition(old, 'Ready')?.status, condition(node, 'Ready')];
  if (is !== undefined && was !== is.status) {
    if (is.status === 'Unknown') return { what: 'node-silent' };
    return is.status === 'True' ? { what: 'node-ready' } : { what: 'node-unready', detail: is.message };
  }
  if (old.spec?.unschedulable !== node.spec?.unschedulable) return { what: 'object-changed' };
  const taints = ({ spec }: Node): string => JSON.stringify(spec?.taints ?? []);
  return taints(old) === taints(node) ? undefined : { what: 'node-tainted' };
}

/** What is only said, and not done, may explain what follows. */
const eventWritten = (event: Event | undefined): Written =>
  event?.reason === 'Unhealthy'
    ? { what: 'probe-fails', detail: event.message }
    : { what: 'event', detail: event?.reason };

/** Who leads among several: only a new holder is news. */
function leaseWritten({ before, after }: Write): Written | undefined {
  const holder = (after as Lease | undefined)?.spec?.holderIdentity ?? '';
  const was = (before as Lease | undefined)?.spec?.holderIdentity ?? '';
  if (after?.metadata.namespace !== 'kube-system' || holder === was || holder === '') return undefined;
  return { what: 'leader-chosen', detail: after.metadata.name };
}
