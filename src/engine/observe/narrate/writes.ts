import { conditionOf, isReady } from '../../../model/api/conditions.ts';
import type {
  Deployment,
  EndpointSlice,
  Event,
  Lease,
  Node,
  ReplicaSet,
  Service,
} from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import type { Fact, Speaker } from '../../../words/facts.ts';
import { distinctKindOf } from '../../api/kinds/index.ts';
import { milestoneOf } from './milestones.ts';
import type { Presence } from './observation.ts';
import { ofPod } from './pods.ts';
import { imagesOf, readyIn, startsDeletion } from './statuses.ts';
import { WORKLOAD_WRITES } from './workloads.ts';
import { type Meaning, QUIET, type Write } from './write.ts';

export function meaningOfWrite(write: Write): Meaning {
  const kind = distinctKindOf((write.after ?? write.before) as KubernetesObject);
  const milestone = milestoneOf(write.before, write.after);
  return {
    ...plainly(write),
    ...KINDS[kind]?.(write as never),
    ...(changesOwner(write) && { what: 'owner-changed' }),
    ...(milestone && { milestone, caption: milestone }),
  };
}

const changesOwner = ({ before, after }: Write): boolean =>
  before !== undefined && after !== undefined && controllerOf(before)?.uid !== controllerOf(after)?.uid;

/** Kinds of which more is said, or less. */
const KINDS: Readonly<Record<string, (write: Write<never>) => Meaning | undefined>> = {
  Pod: ofPod,
  Node: ofNode,
  Deployment: ofDeployment,
  ReplicaSet: ofReplicaSet,
  DaemonSet: ofDaemonSet,
  EndpointSlice: ofSlice,
  Service: ofService,
  Namespace: ofNamespace,
  Event: ofEvent,
  Lease: ofLease,
  ControllerRevision: () => QUIET,
  // Their slices say the same.
  Endpoints: () => QUIET,
  // Their Services say the same.
  IPAddress: () => QUIET,
  ...WORKLOAD_WRITES,
};

function plainly({ who, before, after }: Write): Meaning {
  const { kind, metadata } = (after ?? before) as KubernetesObject;
  const about = { who, kind, name: metadata.name };
  if (before === undefined) return { what: 'object-made', caption: { say: 'object-created', ...about } };
  if (after === undefined) return { what: 'object-gone', caption: { say: 'object-removed', ...about } };
  const what = startsDeletion(before, after) ? 'object-ending' : 'object-changed';
  return { what, caption: { say: what, ...about } };
}

/** Leases of leader elections: who takes one over. Renewals are no news. */
function ofLease({ who, before, after }: Write<Lease>): Meaning {
  const holder = after?.spec?.holderIdentity ?? '';
  const was = before?.spec?.holderIdentity ?? '';
  if (after?.metadata.namespace !== 'kube-system' || holder === was) return QUIET;
  const lease = after.metadata.name;
  if (!holder) return { what: undefined, caption: { say: 'lease-returned', who, lease } };
  const lead = { host: hostOfHolder(holder), ...(was && { from: hostOfHolder(was) }) };
  return { what: 'leader-chosen', detail: lease, lead, caption: { say: 'lease-taken', who, lease, ...lead } };
}

/** An identity in an election is the host's name and a uuid. */
const hostOfHolder = (identity: string): string => identity.slice(0, identity.lastIndexOf('_'));

/** An Event changes nothing, but may explain what follows. */
function ofEvent({ before, after }: Write<Event>): Meaning {
  if (before !== undefined) return QUIET;
  const isOfProbe = after?.reason === 'Unhealthy';
  return { ...QUIET, what: isOfProbe ? 'probe-fails' : 'event', detail: isOfProbe ? after.message : after?.reason };
}

function ofNode({ who, before, after }: Write<Node>): Meaning | undefined {
  if (after === undefined) return undefined;
  const presence = presenceOf(before, after);
  if (before === undefined) return { what: 'node-joined', presence, caption: { say: 'node-registered', who } };
  const node = after.metadata.name;
  const is = conditionOf(after, 'Ready');
  if (is !== undefined && conditionOf(before, 'Ready')?.status !== is.status) {
    const what = is.status === 'Unknown' ? 'node-silent' : is.status === 'True' ? 'node-ready' : 'node-unready';
    if (what !== 'node-unready') return { what, presence, caption: { say: what, who, node } };
    const message = is.message ?? is.reason ?? '';
    return { what, presence, detail: is.message, caption: { say: what, who, node, message } };
  }
  const isClosed = after.spec?.unschedulable === true;
  if (isClosed !== (before.spec?.unschedulable === true))
    return { caption: { say: isClosed ? 'node-cordoned' : 'node-uncordoned', who, node } };
  const caption = taintFact(who, before, after);
  return caption ? { what: 'node-tainted', caption } : QUIET;
}

function presenceOf(before: Node | undefined, after: Node): Presence | undefined {
  const wasReady = before !== undefined && isReady(before);
  if (wasReady === isReady(after)) return undefined;
  if (wasReady) return 'lost';
  const since = conditionOf(before, 'Ready')?.lastTransitionTime ?? '';
  return since <= (before?.metadata.creationTimestamp ?? '') ? 'first' : 'back';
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

function ofDeployment({ who, before, after }: Write<Deployment>): Meaning | undefined {
  if (after === undefined) return undefined;
  const deployment = after.metadata.name;
  const wanted = after.spec?.replicas ?? 1;
  if (before === undefined) return { caption: { say: 'deployment-created', who, deployment, pods: wanted } };
  if (startsDeletion(before, after)) return undefined;
  if (before.metadata.generation !== after.metadata.generation) {
    const had = before.spec?.replicas ?? 1;
    if (had !== wanted) return { caption: { say: 'deployment-scaled', who, deployment, pods: wanted, before: had } };
    const [was = '', images = ''] = [before, after].map(({ spec }) => imagesOf(spec?.template?.spec?.containers));
    if (was !== images) return { caption: { say: 'deployment-image', who, deployment, images, before: was } };
    return { caption: { say: 'deployment-changed', who, deployment } };
  }
  const { availableReplicas: available = 0, updatedReplicas: updated = 0 } = after.status ?? {};
  const isDone = available === wanted && updated === wanted;
  const caption =
    (before.status?.availableReplicas ?? 0) === available
      ? undefined
      : ({ say: 'deployment-counted', who, deployment, available, wanted, isDone } as const);
  const progress = conditionOf(after, 'Progressing');
  if (progress?.status === 'False' && conditionOf(before, 'Progressing')?.status !== 'False')
    return { what: 'rollout-stuck', detail: progress.reason, caption };
  return caption || (before.status?.updatedReplicas ?? 0) !== updated ? { what: 'copies-counted', caption } : QUIET;
}

function ofReplicaSet({ who, before, after }: Write<ReplicaSet>): Meaning | undefined {
  if (after === undefined) return undefined;
  const replicaSet = after.metadata.name;
  const pods = after.spec?.replicas ?? 1;
  if (before === undefined) return { what: 'set-made', caption: { say: 'replicaset-created', who, replicaSet, pods } };
  const had = before.spec?.replicas ?? 1;
  if (had !== pods)
    return { what: 'set-scaled', caption: { say: 'replicaset-scaled', who, replicaSet, pods, before: had } };
  if (startsDeletion(before, after)) return undefined;
  return before.metadata.generation === after.metadata.generation ? QUIET : { caption: undefined };
}

function ofDaemonSet({ who, before, after }: Write): Meaning | undefined {
  if (after === undefined) return undefined;
  if (before === undefined) return { caption: { say: 'daemonset-created', who, daemonSet: after.metadata.name } };
  return before.metadata.generation === after.metadata.generation ? QUIET : undefined;
}

function ofService({ who, before, after }: Write<Service>): Meaning | undefined {
  if (after === undefined || before !== undefined) return undefined;
  const ip = after.spec?.clusterIP;
  return {
    caption: { say: 'service-created', who, service: after.metadata.name, ...(ip && ip !== 'None' && { address: ip }) },
  };
}

function ofSlice({ who, before, after }: Write<EndpointSlice>): Meaning {
  const wasReady = readyIn(before);
  const ready = readyIn(after);
  const what = before !== undefined && wasReady === ready ? undefined : 'endpoints-listed';
  if (after === undefined) return { what, ready, wasReady };
  const service = after.metadata.labels?.['kubernetes.io/service-name'] ?? after.metadata.name;
  return {
    what,
    ready,
    wasReady,
    caption: what && { say: 'endpoints-written', who, service, ready, before: before && wasReady },
  };
}

function ofNamespace({ before, after }: Write): Meaning | undefined {
  if (before === undefined || after === undefined) return undefined;
  return {
    caption: startsDeletion(before, after) ? { say: 'namespace-ending', namespace: after.metadata.name } : undefined,
  };
}
