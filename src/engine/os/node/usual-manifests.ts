import type { Pod } from '../../../model/api/generated/types.ts';
import { gitVersionOf } from '../../../model/versions/releases.ts';
import type { MachineConfig } from './config.ts';
import { controlPlaneManifests, type EtcdFlags } from './manifests.ts';

type Host = Pick<MachineConfig, 'name' | 'internalIP' | 'podSubnet' | 'serviceSubnet' | 'version'>;

/** The manifests that kubeadm writes on a node whose etcd member has these peers, or none. */
export function usualManifests(
  { name, internalIP, podSubnet, serviceSubnet, version }: Host,
  peers: EtcdFlags['members'] = [],
): Pod[] {
  const members = [...peers, { name, ip: internalIP }];
  return controlPlaneManifests(
    name,
    internalIP,
    podSubnet,
    serviceSubnet,
    { members, isLocal: true },
    gitVersionOf(version),
  );
}
