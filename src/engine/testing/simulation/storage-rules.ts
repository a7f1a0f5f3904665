import type {
  CustomResourceDefinition,
  Event,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  VolumeAttachment,
} from '../../../model/api/generated/types.ts';
import { isEstablished } from '../../api/kinds/custom/resources.ts';
import { claimKeyOf, claimKeysOf, volumesFor } from '../../api/volume-matching.ts';
import type { EtcdEvent } from '../../components/etcd/messages.ts';
import type { SimulatedCluster } from '../../index.ts';
import { fail } from './violation.ts';

/** What must hold of claims and of preemption after every committed write. */
export class StorageRules {
  /** The uid of the claim that each volume was bound to, and the other way round. Nobody in the runs offers a volume again. */
  private readonly partners = new Map<string, string>();
  private readonly priorities = new Map<string | undefined, number>();

  committed({ type, kv: { value } }: EtcdEvent): void {
    if (type !== 'put') return;
    if (value?.kind === 'Pod') this.priorities.set(value.metadata.uid, (value as Pod).spec.priority ?? 0);
    else if (value?.kind === 'PersistentVolumeClaim') this.claimWritten(value as PersistentVolumeClaim);
    else if (value?.kind === 'Event' && (value as Event).reason === 'Preempted') this.preempted(value as Event);
  }

  private claimWritten({ metadata: { uid = '', name }, spec: { volumeName } }: PersistentVolumeClaim): void {
    if (volumeName === undefined) return;
    if ((this.partners.get(uid) ?? volumeName) !== volumeName) fail('a claim is bound once', name);
    if ((this.partners.get(volumeName) ?? uid) !== uid) fail('a volume serves one claim', volumeName);
    this.partners.set(uid, volumeName).set(volumeName, uid);
  }

  private preempted({ involvedObject: victim, related }: Event): void {
    if ((this.priorities.get(victim.uid) ?? 0) >= (this.priorities.get(related?.uid) ?? Number.POSITIVE_INFINITY))
      fail('a victim has a lower priority', `${victim.name} for ${related?.name}`);
  }
}

/** What must not be so of storage and definitions in a cluster at rest, as sentences. */
export function* wrongInStorage(cluster: SimulatedCluster): Generator<string> {
  const volumes = cluster.list('PersistentVolume') as PersistentVolume[];
  const claims = cluster.list('PersistentVolumeClaim') as PersistentVolumeClaim[];
  const users = (key: string): Pod[] => (cluster.list('Pod') as Pod[]).filter((pod) => claimKeysOf(pod).includes(key));
  for (const claim of claims) {
    const key = `${claim.metadata.namespace}/${claim.metadata.name}`;
    if (claim.metadata.deletionTimestamp && users(key).length === 0) yield `the unused claim ${key} is Terminating`;
    if (claim.status?.phase !== 'Bound' && volumesFor(claim, volumes).length > 0)
      yield `the claim ${key} has not got a volume that fits`;
  }
  for (const { metadata, spec, status } of volumes) {
    const isClaimed = claims.some((claim) => claim.spec.volumeName === metadata.name);
    if (isClaimed !== (status?.phase === 'Bound')) yield `the volume ${metadata.name} is ${status?.phase}`;
    if (!isClaimed && spec.persistentVolumeReclaimPolicy === 'Delete')
      yield `the volume ${metadata.name} is not deleted`;
  }
  for (const { spec } of cluster.list('VolumeAttachment') as VolumeAttachment[]) {
    const volume = volumes.find(({ metadata }) => metadata.name === spec.source.persistentVolumeName);
    if (!volume || !users(claimKeyOf(volume)).some((pod) => pod.spec.nodeName === spec.nodeName))
      yield `${spec.nodeName} has a disk that no pod there needs`;
  }
  for (const definition of cluster.list('CustomResourceDefinition') as CustomResourceDefinition[])
    if (definition.metadata.deletionTimestamp || !isEstablished(definition))
      yield `${definition.metadata.name} is not served`;
}
