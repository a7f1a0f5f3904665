import type { ComponentView } from '../../model/views/components.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { type Address, componentOf, hostOf } from '../kernel/types.ts';
import { fullState } from '../packets/shared-rules.ts';

/** A process as frames show it; undefined for a running component that has no view. */
export function componentView(kernel: Kernel, address: Address): ComponentView | undefined {
  const process = kernel.processes.get(address);
  const identity = { address, component: componentOf(address), host: hostOf(address) };
  if (process === undefined) return { ...identity, running: false, startedAt: 0, view: {} };
  const view = kernel.definition(process.component).view?.(fullState(kernel, process), kernel.now);
  // The kernel knows views only as objects. Each component's `view` function declares its type from the model.
  return view && ({ ...identity, running: true, startedAt: process.startedAt, view } as ComponentView);
}
