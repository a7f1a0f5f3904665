import type {
  APIService,
  CustomResourceDefinition,
  Event,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  VolumeAttachment,
} from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { MilestoneFacts, OneOf } from '../../../words/facts.ts';
import { isEstablished } from '../../api/kinds/custom/resources.ts';
import { kindOf } from '../../api/kinds/index.ts';
import { DISK_DRIVER, diskOf, LOCAL_PATH, PROVISIONED_BY, SELECTED_NODE } from '../../api/volumes.ts';

export type Milestone = OneOf<MilestoneFacts>;

/** What a committed write means for storage, preemption or the API's own extent, if anything. */
export function milestoneOf(
  before: KubernetesObject | undefined,
  after: KubernetesObject | undefined,
): Milestone | undefined {
  const object = after ?? before;
  if (object === undefined) return undefined;
  if (kindOf(object)) return BY_KIND[object.kind]?.(before as never, after as never);
  // The model has controllers for the kinds of the Gateway API and of MetalLB.
  return before || !object.apiVersion.includes('.') || /^(gateway\.networking|metallb)\./.test(object.apiVersion)
    ? undefined
    : { say: 'custom-stored', kind: object.kind, name: object.metadata.name };
}

const BY_KIND: Readonly<Record<string, (before: never, after: never) => Milestone | undefined>> = {
  APIService: ofApi,
  CustomResourceDefinition: ofDefinition,
  Event: ofEvent,
  PersistentVolume: ofVolume,
  PersistentVolumeClaim: ofClaim,
  Pod: ofPod,
  VolumeAttachment: ofAttachment,
};

function ofClaim(before?: PersistentVolumeClaim, after?: PersistentVolumeClaim): Milestone | undefined {
  if (!before || !after) return undefined;
  const { name: claim, annotations, deletionTimestamp } = after.metadata;
  const node = annotations?.[SELECTED_NODE];
  const size = after.status?.capacity?.storage;
  if (deletionTimestamp !== before.metadata.deletionTimestamp) return { say: 'claim-ending', claim };
  if (node && node !== before.metadata.annotations?.[SELECTED_NODE]) return { say: 'claim-node-chosen', claim, node };
  if (after.status?.phase === 'Bound' && before.status?.phase !== 'Bound') return { say: 'claim-bound', claim };
  if (before.status?.phase !== 'Bound' || size === before.status.capacity?.storage) return undefined;
  if (size === undefined) return { say: 'claim-lost', claim };
  return { say: 'claim-grown', claim, size };
}

const isProvisioned = ({ metadata }: PersistentVolume): boolean =>
  [LOCAL_PATH, DISK_DRIVER].includes(metadata.annotations?.[PROVISIONED_BY] ?? '');

function ofVolume(before?: PersistentVolume, after?: PersistentVolume): Milestone | undefined {
  const volume = (after ?? before) as PersistentVolume;
  const { metadata, spec, status } = volume;
  const place = spec.nodeAffinity?.required?.nodeSelectorTerms[0]?.matchExpressions?.[0]?.values?.[0] ?? '';
  if (!before)
    return isProvisioned(volume) ? { say: 'volume-made', place, isDisk: diskOf(volume) !== undefined } : undefined;
  if (status?.phase !== 'Released') return undefined;
  if (spec.persistentVolumeReclaimPolicy === 'Retain')
    return before.status?.phase === 'Released' ? undefined : { say: 'volume-retained', volume: metadata.name };
  return !after && isProvisioned(volume) ? { say: 'volume-deleted', claim: spec.claimRef?.name ?? '' } : undefined;
}

function ofAttachment(before?: VolumeAttachment, after?: VolumeAttachment): Milestone | undefined {
  if (!before || !before.status?.attached === !after?.status?.attached) return undefined;
  return { say: before.status?.attached ? 'disk-detached' : 'disk-attached', node: before.spec.nodeName };
}

const STORAGE_REFUSALS = [
  ['persistentvolumeclaim "', 'missing'],
  ['unbound immediate', 'unbound'],
  ['available persistent volumes', 'unbound'],
  ["PersistentVolume's node affinity", 'elsewhere'],
  ['ReadWriteOncePod', 'taken'],
] as const;

const refusalOf = ({ status }: Pod): string =>
  status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message ?? '';

function ofPod(before?: Pod, after?: Pod): Milestone | undefined {
  if (!before || !after) return undefined;
  const { metadata, spec, status } = after;
  const pod = metadata.name;
  if (spec.nodeName) {
    // A nomination for a volume comes after no refusal, or after one where preemption found nothing.
    const hadVictims =
      before.status?.nominatedNodeName === spec.nodeName &&
      !/^$|not found$|preemption: 0|^running/.test(refusalOf(before));
    if (hadVictims) return { say: 'room-taken', pod, node: spec.nodeName };
    const isEnding = metadata.deletionTimestamp && !before.metadata.deletionTimestamp;
    const isVictim = isEnding && status?.conditions?.some(({ reason }) => reason === 'PreemptionByScheduler');
    return isVictim ? { say: 'pod-preempted', pod, node: spec.nodeName, priority: spec.priority ?? 0 } : undefined;
  }
  const refusal = refusalOf(after);
  if (refusal === refusalOf(before)) return undefined;
  if (status?.nominatedNodeName) return { say: 'pod-nominated', pod, node: status.nominatedNodeName };
  const because = STORAGE_REFUSALS.find(([words]) => refusal.includes(words))?.[1];
  return because && { say: 'pod-lacks-storage', pod, because };
}

function ofEvent(before?: Event, event?: Event): Milestone | undefined {
  if (before || !event) return undefined;
  const {
    reason,
    message = '',
    involvedObject: { kind, name = '' },
  } = event;
  if (reason === 'Preempting') return { say: 'pod-displaced', pod: name };
  if (message.startsWith('Multi-Attach')) return { say: 'disk-held', pod: name };
  if (kind !== 'PersistentVolumeClaim') return undefined;
  if (reason === 'WaitForFirstConsumer') return { say: 'claim-waits', claim: name };
  const stuck = { say: 'claim-stuck', claim: name } as const;
  if (reason === 'FailedBinding' || reason === 'VolumeMismatch') return { ...stuck, lacks: 'volume' };
  if (reason === 'ProvisioningFailed')
    return { ...stuck, lacks: message.startsWith('storageclass') ? 'class' : 'provision' };
  const isForeign =
    reason === 'ExternalProvisioning' && !message.includes(LOCAL_PATH) && !message.includes(DISK_DRIVER);
  return isForeign ? { ...stuck, lacks: 'provisioner' } : undefined;
}

function ofDefinition(before?: CustomResourceDefinition, after?: CustomResourceDefinition): Milestone | undefined {
  if (!before || isEstablished(before) === (after !== undefined && isEstablished(after))) return undefined;
  return { say: isEstablished(before) ? 'kind-removed' : 'kind-added', kind: before.spec.names.kind };
}

function ofApi(before?: APIService, after?: APIService): Milestone | undefined {
  const status = after?.status?.conditions?.[0]?.status;
  if (!after?.spec.service || status === before?.status?.conditions?.[0]?.status) return undefined;
  return { say: 'api-availability', group: after.spec.group ?? '', isAvailable: status === 'True' };
}
