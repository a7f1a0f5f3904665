import type { Kernel } from '../kernel/kernel.ts';
import type { InstanceChange } from '../os/node/administration.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { addMachine, modelledOn, removeMachine } from './machines.ts';

/** The cloud has launched or terminated a virtual machine. */
export function followCloud(kernel: Kernel, { name, launched }: InstanceChange): void {
  kernel.heartbeats?.interrupt();
  if (launched === undefined) removeMachine(kernel, name);
  else {
    const model = kernel.machine(launched.model).config as MachineConfig;
    addMachine(kernel, modelledOn(kernel, model, name, launched.privateIP));
  }
}
