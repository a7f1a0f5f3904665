import type { InstanceChange } from '../os/node/administration.ts';
import type { MachineConfig } from '../os/node/config.ts';
import type { Site } from '../packets/site.ts';
import { addMachine, modelledOn, removeMachine, withClusterSettings } from './machines.ts';

/** The cloud has launched or terminated a virtual machine. */
export function followCloud(site: Site, { name, launched }: InstanceChange): void {
  const { kernel } = site;
  kernel.heartbeats?.interrupt();
  if (launched === undefined) removeMachine(kernel, name);
  else {
    const model = kernel.machine(launched.model).config as MachineConfig;
    addMachine(kernel, withClusterSettings(site, modelledOn(kernel, model, name, launched.privateIP)));
  }
}
