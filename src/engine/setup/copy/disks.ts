/** The disks of a copy are attached from the beginning, because no controller runs while its pods start. */
import type { PersistentVolume, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { CLOUD_HOST } from '../../api/client/cloud-api.ts';
import { claimKeyOf } from '../../api/volume-matching.ts';
import { claimNameOf, diskOf } from '../../api/volumes.ts';
import type { CloudState } from '../../components/cloud/state.ts';
import { gibibytes } from '../../components/controllers/disk-driver/driver.ts';
import type { Kernel } from '../../kernel/kernel.ts';

export interface AttachedDisk {
  readonly volume: PersistentVolume;
  readonly node: string;
}

/** Gives the cloud a disk for each volume, and returns those that a pod is using. */
export function createDisks(kernel: Kernel, objects: readonly KubernetesObject[]): AttachedDisk[] {
  const cloud = kernel.state<CloudState>(`cloud@${CLOUD_HOST}`);
  const users = nodesByClaim(objects.filter(({ kind }) => kind === 'Pod') as Pod[]);
  const volumes = objects.filter(({ kind }) => kind === 'PersistentVolume') as PersistentVolume[];
  return volumes.flatMap((volume) => {
    const name = diskOf(volume);
    if (name === undefined || cloud === undefined) return [];
    const node = users.get(claimKeyOf(volume));
    const sizeGiB = gibibytes(volume.spec.capacity?.storage);
    cloud.disks.set(name, { name, zone: '', sizeGiB, ...(node && { machine: node }) });
    return node ? { volume, node } : [];
  });
}

/** Of two pods with one claim, the one that has started has the disk. */
function nodesByClaim(pods: readonly Pod[]): Map<string, string> {
  const nodes = new Map<string, string>();
  for (const pod of pods) {
    const { nodeName, volumes = [] } = pod.spec;
    if (nodeName === undefined || /succeeded|failed/.test(podState(pod).look)) continue;
    for (const name of volumes.flatMap((volume) => claimNameOf(pod, volume) ?? [])) {
      const key = `${pod.metadata.namespace}/${name}`;
      if (pod.status?.phase === 'Running' || !nodes.has(key)) nodes.set(key, nodeName);
    }
  }
  return nodes;
}
