/** Machines come and go while the cluster runs. */
import type { Kernel } from '../kernel/kernel.ts';
import type { MachineConfig } from '../os/node/config.ts';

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
    name,
    internalIP,
    role: 'worker',
    manifests: [],
    ...(hosts && { hosts: { ...hosts, [internalIP]: name } }),
    ...(agents && { agents: agents.map(({ component, config }) => ({ component, config: renamed(config) })) }),
  };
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
