import type { Fault } from '../../../model/cluster.ts';
import { CLOUD, CLOUD_HOST } from '../../api/client/cloud-api.ts';
import type { FaultCloud, FaultRoute, Trouble } from '../../components/cloud/messages.ts';
import type { CloudState } from '../../components/cloud/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { FAULT_KINDS, FaultError } from './catalogue.ts';
import { nodeOf, targetOf } from './targets.ts';

/** Throws a `FaultError` unless the cluster has a cloud, and the cloud has what the fault names. */
export function checkCloudFault(fault: Fault, kernel: Kernel): void {
  const { kind, target } = fault;
  if (!kernel.machines.has(CLOUD_HOST))
    throw new FaultError(`${kind} cannot be done: this cluster is in no cloud; one of the profile cloud is`);
  const on = FAULT_KINDS[kind]?.on;
  if (on === 'machine' && !(kernel.machine(nodeOf(fault, kernel)).config as MachineConfig).isInCloud)
    throw new FaultError(`${target} is none of the cluster's virtual machines`);
  if (on !== 'balancer' || target === undefined) return;
  const services = [...(kernel.state<CloudState>(CLOUD)?.balancers.values() ?? [])].map(({ service }) => service);
  if (services.includes(targetOf(fault))) return;
  const known = services.length > 0 ? `it has one for ${services.join(', ')}` : 'it has none at all';
  throw new FaultError(`the cloud has no load balancer for a Service ${target}; ${known}`);
}

/** The cloud, if there is one, has this trouble until `endTrouble` with the same id. */
export function beginTrouble(kernel: Kernel, id: string, trouble: Trouble): void {
  const body: FaultCloud = { type: 'faultCloud', id, trouble };
  if (kernel.machines.has(CLOUD_HOST)) kernel.disturb(id, { kind: 'order', to: CLOUD, body });
}

/** Ends what `beginTrouble` has begun. */
export function endTrouble(kernel: Kernel, id: string): void {
  if (!kernel.machines.has(CLOUD_HOST)) return;
  const body: FaultCloud = { type: 'faultCloud', id };
  kernel.undisturb(id);
  kernel.order(CLOUD, body);
}

/** The machine ends with all that is on its own disk: what gets its name later is a new one. */
export function destroyMachine(fault: Fault, kernel: Kernel, id: string): void {
  const machine = nodeOf(fault, kernel);
  kernel.powerOff(machine);
  const { disks } = kernel.machine(machine);
  for (const component of Object.keys(disks)) delete disks[component];
  beginTrouble(kernel, id, { is: 'gone', machine });
}

/** The cloud forgets the way to the pods of a machine. */
export function deleteRoute(fault: Fault, kernel: Kernel): void {
  const body: FaultRoute = { type: 'faultRoute', machine: nodeOf(fault, kernel) };
  kernel.order(CLOUD, body);
}
