import { type Address, hostOf } from '../../kernel/types.ts';
import { machineFor } from '../../os/network/machine-names.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { filesAt } from './files.ts';
import type { LaptopContext } from './part.ts';

/**
 * The API server that a program on `host` reaches at a name or an address. It is undefined for the cluster's own
 * endpoint, which may be a load balancer.
 */
export function namedServer(
  { laptop, client, env }: LaptopContext,
  host: string | undefined,
  name: string | undefined,
): Address | undefined {
  if (name === undefined) return undefined;
  const own = host === undefined ? undefined : (env.machineAt?.(host)?.config as MachineConfig | undefined);
  const wanted = (own && machineFor(own, name, filesAt(laptop, env, host))) ?? name;
  const machines = (env.machineConfigs?.() ?? []) as MachineConfig[];
  const machine = machines.find((one) => !one.isRemoved && (one.name === wanted || one.internalIP === wanted));
  if (machine?.role !== 'control-plane' || machine.name === hostOf(client.server)) return undefined;
  return `apiserver@${machine.name}`;
}
