import { bytes } from '../../model/api/quantity.ts';
import type { ClusterOptions } from '../../model/cluster.ts';
import type { Instance } from '../../model/views/cloud.ts';
import { CLOUD_HOST, publicAddressOf, UNINITIALIZED } from '../api/client/cloud-api.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { cloudControllerManifest } from '../os/node/manifests.ts';
import { nodeGroupsOf } from './node-autoscaler.ts';

export const CLOUD_ZONES: readonly string[] = ['zone-a', 'zone-b', 'zone-c'];
const REGION = 'region-1';
const GIB = 2 ** 30;

/** The same machines as virtual ones, with a cloud controller manager on each control plane, and the cloud itself. */
export function inCloud(
  machines: readonly MachineConfig[],
  controlPlanes: readonly string[],
  options: ClusterOptions,
): MachineConfig[] {
  const zones = options.zones?.length ? options.zones : CLOUD_ZONES;
  const instances: Instance[] = [];
  const moved = machines.map((planned): MachineConfig => {
    const hasManager = options.cloudController !== false && controlPlanes.includes(planned.name);
    const machine = hasManager ? withManager(planned) : planned;
    if (machine.role === 'outside') return machine;
    if (machine.copied) {
      // Its own cloud has labelled it already.
      instances.push(instanceFor(machine, machine.zone ?? REGION, instances.length));
      return { ...machine, isInCloud: true };
    }
    const zone = machine.zone ?? (zones[instances.length % zones.length] as string);
    instances.push(instanceFor(machine, zone, instances.length));
    const taints = [...(machine.taints ?? []), { key: UNINITIALIZED, value: 'true', effect: 'NoSchedule' }];
    return { ...machine, zone, taints, isInCloud: true };
  });
  const { cpu, memory, ephemeralStorage, pods, apiServer, podSubnet, serviceSubnet } = machines[0] as MachineConfig;
  const common = { cpu, memory, ephemeralStorage, pods, apiServer, podSubnet, serviceSubnet, kubeletVersion: '' };
  const agents = [{ component: 'cloud', config: { instances, groups: nodeGroupsOf(moved, instances) } }];
  return [
    ...moved,
    { ...common, name: CLOUD_HOST, role: 'outside', internalIP: '198.51.100.1', manifests: [], agents },
  ];
}

function withManager(machine: MachineConfig): MachineConfig {
  const { name, role, manifests, agents = [], apiServer: server, podSubnet } = machine;
  if (role === 'control-plane' && !machine.copied)
    return { ...machine, manifests: [...manifests, cloudControllerManifest(podSubnet, machine.kubeletVersion)] };
  const manager = { component: 'cloud-controller-manager', config: { server, identity: `${name}_0` } };
  return { ...machine, agents: [...agents, manager] };
}

const instanceFor = ({ name, cpu, memory, internalIP }: MachineConfig, zone: string, i: number): Instance => ({
  name,
  type: `standard-${cpu}cpu-${Math.round(bytes(memory) / GIB)}gb`,
  region: REGION,
  zone,
  privateIP: internalIP,
  ...publicAddressOf(i),
  state: 'running',
});
