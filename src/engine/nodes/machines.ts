/** Machines come and go while the cluster runs. */

import type { ConfigMap } from '../../model/api/generated/types.ts';
import { gitVersionOf, nearestVersion, releaseOf } from '../../model/versions/releases.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { part } from '../kernel/parts.ts';
import { dnsAddress } from '../os/network/machine-names.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { compareReleases, isInstallable } from '../os/node/patch-releases.ts';
import type { Site } from '../packets/site.ts';
import { usualKubeletData } from '../setup/config-maps.ts';

export const configsOf = (kernel: Kernel): MachineConfig[] =>
  [...kernel.machines.values()].map(({ config }) => config as MachineConfig).filter((one) => one.apiServer);

export const isNode = ({ role, isRemoved }: MachineConfig): boolean =>
  (role === 'control-plane' || role === 'worker') && !isRemoved;

/** Changes what a machine knows of itself and of its network, also for the processes that run on it. */
export function reconfigure(kernel: Kernel, name: string, change: Partial<MachineConfig>): void {
  const machine = kernel.machine(name);
  Object.assign(machine, { config: { ...machine.config, ...change } });
  for (const component of ['machine', 'containerd']) {
    const process = kernel.processes.get(`${component}@${name}`);
    const state = process?.state as { config: object } | undefined;
    if (process && state) process.state = { ...state, config: { ...state.config, ...change } };
  }
}

/** A worker like another machine, which may have been removed meanwhile. */
export function modelledOn(kernel: Kernel, model: MachineConfig, name: string, internalIP: string): MachineConfig {
  const { files: _files, isBare: _isBare, isRemoved: _isRemoved, agents, ...common } = model;
  const hosts = configsOf(kernel).find(isNode)?.hosts;
  const renamed = (config: object): object => ({
    ...config,
    nodeName: name,
    ...('nodeIP' in config && { nodeIP: internalIP }),
  });
  return {
    ...common,
    ...releaseFor(kernel, model),
    name,
    internalIP,
    role: 'worker',
    manifests: [],
    ...(hosts && { hosts: { ...hosts, [internalIP]: name } }),
    ...(agents && { agents: agents.map(({ component, config }) => ({ component, config: renamed(config) })) }),
  };
}

/** After an upgrade to another minor version, a new node follows the oldest API server, because no kubelet may be newer. */
function releaseFor(kernel: Kernel, model: MachineConfig): Partial<MachineConfig> {
  const [oldest] = configsOf(kernel)
    .flatMap(({ name }) => kernel.processes.get(`apiserver@${name}`) ?? [])
    .map(({ version }) => gitVersionOf(version))
    .sort(compareReleases);
  if (oldest === undefined || nearestVersion(oldest) === nearestVersion(model.kubeletVersion)) return {};
  const version = isInstallable(oldest) ? oldest : releaseOf(oldest).kubernetes;
  return { version, kubeletVersion: version };
}

declare module '../os/node/administration.ts' {
  interface Administration {
    /** The machine with the file that `kubeadm join` makes of this KubeletConfiguration. */
    withKubeletConfig(machine: MachineConfig, text: string): MachineConfig;
  }
}

/** A node that joins takes its kubelet's settings from the ConfigMap `kubelet-config`. */
export function withClusterSettings(site: Site, machine: MachineConfig): MachineConfig {
  const text = (site.get('ConfigMap', 'kube-system', 'kubelet-config') as ConfigMap | undefined)?.data?.kubelet;
  // The settings of a real cluster name files that its copy does not have.
  if (text === undefined || machine.copied || text === usualKubeletData(dnsAddress(machine.serviceSubnet)))
    return machine;
  return part('administration').withKubeletConfig(machine, text);
}

export function addMachine(kernel: Kernel, added: MachineConfig): void {
  const { name, hosts } = added;
  if (hosts) for (const node of configsOf(kernel).filter(isNode)) reconfigure(kernel, node.name, { hosts });
  kernel.addMachine(name, added);
  kernel.powerOn(name);
}

export function removeMachine(kernel: Kernel, name: string): void {
  kernel.powerOff(name);
  reconfigure(kernel, name, { isRemoved: true });
}
