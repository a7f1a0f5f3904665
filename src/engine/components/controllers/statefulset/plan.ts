import type {
  ControllerRevision,
  PersistentVolumeClaim,
  Pod,
  StatefulSet,
  StatefulSetStatus,
} from '../../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../../model/api/object.ts';
import { hasEnded } from '../../../../model/pods/pod-status.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import type { Call } from '../../../api/client/messages.ts';
import { creating, replacing } from '../../../api/client/writes.ts';
import { firstOrdinal, isWanted, POD_NAME } from '../../../api/ordinals.ts';
import type { Table } from '../../../kernel/table.ts';
import { HASH_LABEL } from '../history.ts';
import { stored } from '../object-calls.ts';
import { BURST_REPLICAS, deletePodCall, isAvailable } from '../pod-control.ts';
import { isStale, newClaim, newMember, withIdentity, withRetention } from './members.ts';

/** A StatefulSet and what it has. */
export interface World {
  readonly set: StatefulSet;
  /** By ordinal. */
  readonly pods: ReadonlyMap<number, Pod>;
  readonly claims: Table<PersistentVolumeClaim>;
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  readonly now: number;
}

/** One write for the sake of a pod. With a verb an event tells of it; without a call it fails for the reason given. */
export interface PodAction {
  readonly pod: string;
  readonly claim?: string;
  readonly verb?: 'Create' | 'Update' | 'Delete';
  readonly call: Call | string;
}

/** For each pod, what is done one after the other. */
export type ActionBatches = readonly (readonly PodAction[])[];

export const revisionOfPod = ({ metadata }: Pod): string | undefined => metadata.labels?.[HASH_LABEL];
const isUp = (pod: Pod, seconds: number, now: number): boolean =>
  pod.status?.phase === 'Running' && isAvailable(pod, seconds, now);
const isWell = ({ set, now }: World, pod: Pod): boolean =>
  !isBeingDeleted(pod) && isUp(pod, set.spec.minReadySeconds ?? 0, now);
const isOrdered = ({ set }: World): boolean => set.spec.podManagementPolicy !== 'Parallel';

/**
 * What to do next: first the pods that are wanted, from the lowest up; then those that are not, from the highest down; then
 * the update. In order, a pod that is not well ends it all. Source: pkg/controller/statefulset/stateful_set_control.go
 */
export function planFor(world: World): ActionBatches {
  const { set, pods } = world;
  if (isBeingDeleted(set)) return [];
  const plan: PodAction[][] = [];
  let isWhole = true;
  for (let ordinal = firstOrdinal(set); isWanted(set, ordinal) && plan.length < BURST_REPLICAS; ordinal++) {
    const pod = pods.get(ordinal);
    const actions = pod === undefined ? create(world, ordinal) : repair(world, pod, ordinal);
    if (actions.length > 0) plan.push(actions);
    if (isOrdered(world) && (pod === undefined || !isWell(world, pod))) return plan;
    isWhole &&= pod !== undefined && !hasEnded(pod);
  }
  const condemned = [...pods].filter(([ordinal]) => !isWanted(set, ordinal)).sort(([a], [b]) => b - a);
  plan.push(...scaleDown(world, condemned));
  if (plan.length > 0 || !isWhole || (isOrdered(world) && condemned.length > 0)) return plan;
  return outdated(world).map((pod) => [deletion(set, pod)]);
}

function create(world: World, ordinal: number): PodAction[] {
  const { set } = world;
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  const kept = type === 'OnDelete' ? 0 : (rollingUpdate?.partition ?? countOf(world, world.current));
  const pod = newMember(set, ordinal < firstOrdinal(set) + kept ? world.current : world.update, ordinal);
  if (claimsOf(world, pod).some(({ claim }) => claim && isStale(claim, pod))) return [];
  return [...missingClaims(world, pod), { pod: pod.metadata.name, verb: 'Create', call: creating(pod) }];
}

function repair(world: World, pod: Pod, ordinal: number): PodAction[] {
  const { name, labels } = pod.metadata;
  if (isBeingDeleted(pod)) return [];
  if (hasEnded(pod)) return [deletion(world.set, pod)];
  const actions = [
    ...(pod.status?.phase === 'Pending' ? missingClaims(world, pod) : []),
    ...retention(world, pod, ordinal),
  ];
  if (labels?.[POD_NAME] !== name)
    actions.push({ pod: name, verb: 'Update', call: replacing(withIdentity(pod, ordinal)) });
  return actions;
}

function claimsOf(
  { set, claims }: World,
  pod: Pod,
): { template: PersistentVolumeClaim; name: string; claim: PersistentVolumeClaim | undefined }[] {
  return (set.spec.volumeClaimTemplates ?? []).map((template) => {
    const name = `${template.metadata.name}-${pod.metadata.name}`;
    return { template, name, claim: claims.get(`${set.metadata.namespace}/${name}`) };
  });
}

function missingClaims(world: World, member: Pod): PodAction[] {
  const pod = member.metadata.name;
  return claimsOf(world, member).flatMap(({ template, name, claim }): PodAction[] => {
    if (claim === undefined)
      return [{ pod, claim: name, verb: 'Create', call: creating(newClaim(world.set, template, name)) }];
    return isBeingDeleted(claim) ? [{ pod, verb: 'Create', call: `pvc ${name} is being deleted` }] : [];
  });
}

function retention(world: World, pod: Pod, ordinal: number): PodAction[] {
  return claimsOf(world, pod).flatMap(({ claim }) => {
    const owned = claim && withRetention(claim, world.set, pod, ordinal);
    return owned ? [{ pod: pod.metadata.name, call: replacing(owned) }] : [];
  });
}

function deletion(set: StatefulSet, { metadata: { name } }: Pod): PodAction {
  return { pod: name, verb: 'Delete', call: deletePodCall(set, name) };
}

/** In order only the highest goes, and one that is not well only if all below it are. */
function scaleDown(world: World, condemned: readonly (readonly [number, Pod])[]): PodAction[][] {
  const lowestUnwell = condemned.findLast(([, pod]) => !isWell(world, pod))?.[1];
  const plan = condemned.map(([ordinal, pod], place) => {
    const mayGo = !isOrdered(world) || (place === 0 && (isWell(world, pod) || pod === lowestUnwell));
    return [...retention(world, pod, ordinal), ...(mayGo && !isBeingDeleted(pod) ? [deletion(world.set, pod)] : [])];
  });
  return plan.filter((actions) => actions.length > 0);
}

/** The pods to replace now, from the highest down to the partition. */
function outdated(world: World): Pod[] {
  const { set, pods, update } = world;
  const { type, rollingUpdate: { partition = 0, maxUnavailable } = {} } = set.spec.updateStrategy ?? {};
  if (type === 'OnDelete') return [];
  const members = Array.from({ length: set.spec.replicas ?? 1 }, (_, i) => pods.get(firstOrdinal(set) + i) as Pod);
  const reached = members.slice(partition).reverse();
  const isOld = (pod: Pod): boolean => revisionOfPod(pod) !== update.metadata.name && !isBeingDeleted(pod);
  if (maxUnavailable === undefined) {
    const next = reached.find((pod) => isOld(pod) || !isWell(world, pod));
    return next && isOld(next) ? [next] : [];
  }
  const most =
    typeof maxUnavailable === 'number'
      ? maxUnavailable
      : Math.max(1, Math.floor((Number.parseInt(maxUnavailable, 10) * members.length) / 100));
  return reached.filter(isOld).slice(0, Math.max(0, most - members.filter((pod) => !isWell(world, pod)).length));
}

/** Counts the pods; an update is over when all are new and ready. Source: the same file (computeReplicaStatus) */
export function statusOf(world: World, version?: string): StatefulSetStatus {
  const { set, pods, current, update, now } = world;
  const all = [...pods.values()];
  const ready = all.filter((pod) => isUp(pod, 0, now));
  const updatedReplicas = countOf(world, update);
  const isOver =
    (set.spec.updateStrategy?.type === 'RollingUpdate' || hasFeature(version, 'OnDeleteCurrentRevision')) &&
    [all.length, ready.length, updatedReplicas].every((count) => count === set.spec.replicas);
  const reached = isOver ? update : current;
  const status: StatefulSetStatus = {
    observedGeneration: set.metadata.generation,
    replicas: all.length,
    readyReplicas: ready.length,
    currentReplicas: countOf(world, reached),
    updatedReplicas,
    currentRevision: reached.metadata.name,
    updateRevision: update.metadata.name,
    collisionCount: set.status?.collisionCount ?? 0,
    availableReplicas: ready.filter((pod) => isUp(pod, set.spec.minReadySeconds ?? 0, now)).length,
  };
  return stored(status, 'readyReplicas', 'currentReplicas', 'updatedReplicas');
}

function countOf({ pods }: World, { metadata }: ControllerRevision): number {
  return [...pods.values()].filter((pod) => !isBeingDeleted(pod) && revisionOfPod(pod) === metadata.name).length;
}
