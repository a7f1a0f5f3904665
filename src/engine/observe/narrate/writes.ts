import type {
  ContainerStatus,
  Deployment,
  EndpointSlice,
  Lease,
  Node,
  Pod,
  ReplicaSet,
  Service,
} from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Fact, Speaker, UnreadyPod } from '../../../words/facts.ts';
import { distinctKindOf } from '../../api/kinds/index.ts';
import { milestoneOf } from './milestones.ts';
import { WORKLOAD_WRITES } from './workloads.ts';

/** A committed write: who, what it was before, what it is now. */
export interface Write {
  readonly who: Speaker;
  readonly before?: KubernetesObject;
  /** Undefined when the object was removed. */
  readonly after?: KubernetesObject;
}

/** What a write means, or undefined for bookkeeping that nobody needs to read. */
export function narrateWrite(write: Write): Fact | undefined {
  const kind = distinctKindOf((write.after ?? write.before) as KubernetesObject);
  const special = milestoneOf(write.before, write.after) ?? KINDS[kind]?.(write);
  return special === QUIET ? undefined : (special ?? plainFact(write));
}

/** Says nothing; undefined says what is said of any kind. */
const QUIET = 'quiet';

type Narrate = (write: Write) => Fact | typeof QUIET | undefined;

/** Kinds of which more is said. */
const KINDS: Readonly<Record<string, Narrate>> = {
  Pod: podFact,
  Node: nodeFact,
  Deployment: deploymentFact,
  ReplicaSet: replicaSetFact,
  DaemonSet: daemonSetFact,
  EndpointSlice: endpointSliceFact,
  Service: serviceFact,
  Namespace: namespaceFact,
  ...WORKLOAD_WRITES,
  Event: () => QUIET,
  Lease: leaseFact,
  ControllerRevision: () => QUIET,
};

function plainFact({ who, before, after }: Write): Fact {
  const { kind, metadata } = (after ?? before) as KubernetesObject;
  const about = { who, kind, name: metadata.name };
  if (before === undefined) return { say: 'object-created', ...about };
  if (after === undefined) return { say: 'object-removed', ...about };
  return { say: startsDeletion(before, after) ? 'object-ending' : 'object-changed', ...about };
}

const startsDeletion = (before: KubernetesObject, after: KubernetesObject): boolean =>
  before.metadata.deletionTimestamp === undefined && after.metadata.deletionTimestamp !== undefined;

/** Leases of leader elections: who takes one over. Renewals are no news. */
function leaseFact({ who, before, after }: Write): Fact | typeof QUIET {
  const [holder, was] = [after, before].map((object) => (object as Lease | undefined)?.spec?.holderIdentity ?? '');
  const lease = after?.metadata.name ?? '';
  if (after?.metadata.namespace !== 'kube-system' || holder === was) return QUIET;
  if (!holder) return { say: 'lease-returned', who, lease };
  return { say: 'lease-taken', who, host: hostOfHolder(holder), lease, ...(was && { from: hostOfHolder(was) }) };
}

/** An identity in an election is the host's name and a uuid. */
const hostOfHolder = (identity: string): string => identity.slice(0, identity.lastIndexOf('_'));

// --- Pod -----------------------------------------------------------------------------------------------------------

/** The account of the controllers that act when a node does not answer. */
const NODE_CONTROLLER = 'node-controller';

function podFact({ who, before, after }: Write): ReturnType<Narrate> {
  const [old, object] = [before as Pod | undefined, after as Pod | undefined];
  const pod = object?.metadata.name ?? old?.metadata.name ?? '';
  if (object === undefined) return { say: 'pod-gone', who, pod };
  const node = object.spec?.nodeName ?? '';
  if (old === undefined) {
    if (object.metadata.annotations?.['kubernetes.io/config.mirror']) return { say: 'static-pod-shown', who, pod };
    return { say: 'pod-created', who, pod, isPlaced: node !== '' };
  }
  if (!old.spec?.nodeName && node) return { say: 'pod-placed', pod, node };
  if (startsDeletion(old, object)) {
    if (who === NODE_CONTROLLER) return { say: 'pod-given-up', who, pod, node };
    return { say: 'pod-ending', who, pod, node, graceSeconds: object.metadata.deletionGracePeriodSeconds ?? 0 };
  }
  return podStatus(who, old, object);
}

function podStatus(who: Speaker, old: Pod, object: Pod): ReturnType<Narrate> {
  const pod = object.metadata.name;
  const placement = condition(object, 'PodScheduled');
  if (placement?.status === 'False' && condition(old, 'PodScheduled')?.message !== placement.message) {
    return { say: 'pod-unplaceable', pod, message: placement.message ?? '' };
  }
  const [wasReady, isReady] = [condition(old, 'Ready')?.status, condition(object, 'Ready')?.status];
  if (wasReady !== 'True' && isReady === 'True') return { say: 'pod-ready', who, pod };
  if (wasReady === 'True' && isReady === 'False') {
    const why = who === NODE_CONTROLLER ? ({ because: 'node-silent' } as const) : notReady(object);
    return { say: 'pod-unready', who, pod, why };
  }
  const news = containerNews(old, object);
  if (news !== undefined) return news;
  const { phase = '', podIP } = object.status ?? {};
  if (old.status?.phase !== object.status?.phase) return { say: 'pod-phase', who, pod, phase };
  if (old.status?.podIP === undefined && podIP !== undefined) return { say: 'pod-address', who, pod, address: podIP };
  return QUIET;
}

/** Why a pod is not ready, by its containers. */
function notReady(pod: Pod): UnreadyPod {
  const status = pod.status?.containerStatuses?.find(({ ready }) => !ready);
  if (status === undefined) return { because: 'condition', message: condition(pod, 'Ready')?.message };
  const { name: container, state } = status;
  if (state?.terminated !== undefined) return { because: 'ended', container, exitCode: state.terminated.exitCode };
  return { because: state?.waiting === undefined ? 'probe' : 'not-running', container };
}

function containerNews(old: Pod, object: Pod): Fact | undefined {
  const before = new Map(containers(old).map((status) => [status.name, status]));
  for (const status of containers(object)) {
    const was = before.get(status.name);
    const waiting = status.state?.waiting;
    if (waiting?.reason === was?.state?.waiting?.reason && status.restartCount === was?.restartCount) continue;
    const where = { container: status.name, pod: object.metadata.name };
    const { image } = status;
    switch (waiting?.reason) {
      case 'CrashLoopBackOff':
        return { say: 'container-backs-off', ...where, wait: waiting.message?.split(' restarting')[0] };
      case 'ErrImagePull':
        return { say: 'image-unpullable', ...where, image };
      case 'ImagePullBackOff':
        return { say: 'image-pull-backs-off', ...where, image };
      case 'CreateContainerConfigError':
        return { say: 'container-misconfigured', ...where, message: waiting.message ?? '' };
    }
    if (was !== undefined && status.restartCount > was.restartCount) {
      const { exitCode, reason } = status.lastState?.terminated ?? {};
      return { say: 'container-restarted', ...where, restarts: status.restartCount, exitCode, reason };
    }
  }
  return undefined;
}

const containers = (pod: Pod): readonly ContainerStatus[] => [
  ...(pod.status?.initContainerStatuses ?? []),
  ...(pod.status?.containerStatuses ?? []),
];

function condition(object: Pod | Node, type: string) {
  return object.status?.conditions?.find((entry) => entry.type === type);
}

// --- Node ----------------------------------------------------------------------------------------------------------

function nodeFact({ who, before, after }: Write): ReturnType<Narrate> {
  const [old, object] = [before as Node | undefined, after as Node | undefined];
  if (object === undefined) return undefined;
  const node = object.metadata.name;
  if (old === undefined) return { say: 'node-registered', who };
  const [was, is] = [condition(old, 'Ready'), condition(object, 'Ready')];
  if (was?.status !== is?.status) {
    if (is?.status === 'Unknown') return { say: 'node-silent', who, node };
    if (is?.status === 'True') return { say: 'node-ready', who, node };
    return { say: 'node-unready', who, node, message: is?.message ?? is?.reason ?? '' };
  }
  return taintFact(who, old, object) ?? cordonFact(who, old, object);
}

function taintFact(who: Speaker, old: Node, object: Node): Fact | undefined {
  const textOf = (taint: { key: string; effect: string }): string => `${taint.key}:${taint.effect}`;
  const before = new Set((old.spec?.taints ?? []).map(textOf));
  const now = new Set((object.spec?.taints ?? []).map(textOf));
  const node = object.metadata.name;
  const added = [...now].find((taint) => !before.has(taint));
  if (added !== undefined) return { say: 'node-tainted', who, node, taint: added, evicts: added.endsWith('NoExecute') };
  const removed = [...before].find((taint) => !now.has(taint));
  return removed === undefined ? undefined : { say: 'node-untainted', who, node, taint: removed };
}

function cordonFact(who: Speaker, old: Node, object: Node): Fact | typeof QUIET {
  const [was, is] = [old.spec?.unschedulable === true, object.spec?.unschedulable === true];
  const node = object.metadata.name;
  return was === is ? QUIET : { say: is ? 'node-cordoned' : 'node-uncordoned', who, node };
}

// --- workloads -----------------------------------------------------------------------------------------------------

function deploymentFact({ who, before, after }: Write): ReturnType<Narrate> {
  const [old, object] = [before as Deployment | undefined, after as Deployment | undefined];
  if (object === undefined) return undefined;
  const deployment = object.metadata.name;
  const wanted = object.spec?.replicas ?? 1;
  if (old === undefined) return { say: 'deployment-created', who, deployment, pods: wanted };
  if (startsDeletion(old, object)) return undefined;
  if (old.spec !== object.spec && old.metadata.generation !== object.metadata.generation) {
    const had = old.spec?.replicas ?? 1;
    if (had !== wanted) return { say: 'deployment-scaled', who, deployment, pods: wanted, before: had };
    const [was, images] = [imagesOf(old), imagesOf(object)];
    if (was !== images) return { say: 'deployment-image', who, deployment, images, before: was };
    return { say: 'deployment-changed', who, deployment };
  }
  const { availableReplicas: available = 0, updatedReplicas: updated } = object.status ?? {};
  if ((old.status?.availableReplicas ?? 0) === available) return QUIET;
  const isDone = available === wanted && updated === wanted;
  return { say: 'deployment-counted', who, deployment, available, wanted, isDone };
}

function replicaSetFact({ who, before, after }: Write): ReturnType<Narrate> {
  const [old, object] = [before as ReplicaSet | undefined, after as ReplicaSet | undefined];
  if (object === undefined) return undefined;
  const replicaSet = object.metadata.name;
  const pods = object.spec?.replicas ?? 1;
  if (old === undefined) return { say: 'replicaset-created', who, replicaSet, pods };
  const had = old.spec?.replicas ?? 1;
  if (had !== pods) return { say: 'replicaset-scaled', who, replicaSet, pods, before: had };
  return startsDeletion(old, object) ? undefined : QUIET;
}

function daemonSetFact({ who, before, after }: Write): ReturnType<Narrate> {
  if (after === undefined) return undefined;
  if (before === undefined) return { say: 'daemonset-created', who, daemonSet: after.metadata.name };
  return before.metadata.generation === after.metadata.generation ? QUIET : undefined;
}

const imagesOf = (deployment: Deployment): string =>
  (deployment.spec?.template?.spec?.containers ?? []).map(({ image }) => image).join(', ');

// --- network -------------------------------------------------------------------------------------------------------

function serviceFact({ who, before, after }: Write): ReturnType<Narrate> {
  const service = after as Service | undefined;
  if (service === undefined || before !== undefined) return undefined;
  const ip = service.spec?.clusterIP;
  return { say: 'service-created', who, service: service.metadata.name, ...(ip && ip !== 'None' && { address: ip }) };
}

function endpointSliceFact({ who, before, after }: Write): ReturnType<Narrate> {
  const [old, slice] = [before as EndpointSlice | undefined, after as EndpointSlice | undefined];
  if (slice === undefined) return undefined;
  const service = slice.metadata.labels?.['kubernetes.io/service-name'] ?? slice.metadata.name;
  const readyIn = ({ endpoints }: EndpointSlice): number =>
    (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length;
  const [was, ready] = [old && readyIn(old), readyIn(slice)];
  return was === ready ? QUIET : { say: 'endpoints-written', who, service, ready, before: was };
}

function namespaceFact({ before, after }: Write): ReturnType<Narrate> {
  if (before === undefined || after === undefined) return undefined;
  return startsDeletion(before, after) ? { say: 'namespace-ending', namespace: after.metadata.name } : QUIET;
}
