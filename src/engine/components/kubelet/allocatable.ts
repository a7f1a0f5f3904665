import type { NodeStatus } from '../../../model/api/generated/types.ts';
import { compareQuantities, subtractQuantities } from '../../../model/api/quantity.ts';
import { onceForEach } from '../../../model/once-for-each.ts';
import { settingsOf } from './settings.ts';
import type { KubeletConfig } from './state.ts';

type Amounts = Readonly<Record<string, string>>;

export interface NodeResources {
  readonly capacity: Amounts;
  readonly allocatable: Amounts;
}

/** What the machine has, and how much of it pods may request. Source: pkg/kubelet/nodestatus/setters.go (MachineInfo) */
export const machineResources = onceForEach(measure);

function measure(config: KubeletConfig): NodeResources {
  const { cpu, memory, ephemeralStorage, pods } = config;
  const settings = settingsOf(config);
  const real = config.copied?.status;
  const own = { cpu, 'ephemeral-storage': ephemeralStorage, 'hugepages-1Gi': '0', 'hugepages-2Mi': '0', memory, pods };
  const limit: Amounts = settings.maxPods === undefined ? {} : { pods: String(settings.maxPods) };
  // A machine may be smaller than the default threshold, which a real kubelet would not accept.
  const usable = compareQuantities(memory, settings.memory.hard) > 0 ? less(memory, settings.memory.hard) : memory;
  const allocatable: Record<string, string> = { ...(real?.allocatable ?? { ...own, memory: usable }), ...limit };
  for (const [name, amount] of Object.entries(settings.reserved))
    if (name in allocatable) allocatable[name] = less(allocatable[name], amount);
  return { capacity: { ...(real?.capacity ?? own), ...limit }, allocatable };
}

const less = (amount: string | undefined, taken: string): string =>
  compareQuantities(amount, taken) > 0 ? subtractQuantities(amount, taken) : '0';

/** The machine's resources, and those that somebody has advertised by adding them to the Node's capacity. */
export function nodeResources(config: KubeletConfig, stored: NodeStatus | undefined): NodeResources {
  const own = machineResources(config);
  const added = Object.entries(stored?.capacity ?? {}).filter(([name]) => !(name in own.capacity));
  if (added.length === 0) return own;
  const advertised = Object.fromEntries(added);
  return { capacity: { ...own.capacity, ...advertised }, allocatable: { ...own.allocatable, ...advertised } };
}

/** The part of a status patch that corrects the Node's resources; undefined if they are right. */
export function resourcesPatch(config: KubeletConfig, stored: NodeStatus | undefined): object | undefined {
  const wanted = nodeResources(config, stored);
  const patch: Record<string, object> = {};
  for (const field of ['capacity', 'allocatable'] as const) {
    const has = stored?.[field] ?? {};
    const removed = Object.keys(has).filter((name) => !(name in wanted[field]));
    const differs = Object.entries(wanted[field]).some(
      ([name, amount]) => !(name in has) || compareQuantities(has[name], amount) !== 0,
    );
    if (differs || removed.length > 0)
      patch[field] = { ...wanted[field], ...Object.fromEntries(removed.map((name) => [name, null])) };
  }
  return Object.keys(patch).length > 0 ? patch : undefined;
}
