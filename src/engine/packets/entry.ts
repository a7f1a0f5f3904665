/** Where users come in when they name no machine. */
import type { Node, Service } from '../../model/api/generated/types.ts';
import { ANY_NODE, type UsersSpec } from '../../model/views/users.ts';
import { healthOf } from '../components/cloud/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { cloudOf } from './cloud-network.ts';
import { networkOf } from './machine-network.ts';
import type { Site } from './site.ts';

/** The machine that they have named, or `cloud`. */
export const namedEntryOf = ({ via }: UsersSpec): string | undefined => (via === ANY_NODE ? undefined : via);

/**
 * The second worker, if there is one. Nobody has put them there, so while it has no power or does not report, they use
 * the next machine. With `via: '*'` that is only ever a worker, and one whose kube-proxy has written its rules.
 */
export function chosenEntryOf({ via }: UsersSpec, { kernel, get }: Site): string {
  const { workers, all } = entriesIn(kernel);
  const isOn = (name: string): boolean => kernel.machines.get(name)?.powered === true;
  const isSilent = (name: string): boolean =>
    (get('Node', '', name) as Node | undefined)?.status?.conditions?.some(({ status }) => status === 'Unknown') ===
    true;
  const hasRules = (name: string): boolean => Boolean(networkOf(kernel, name).state?.packetFilter?.services.size);
  const isUp = via === ANY_NODE ? (name: string): boolean => isOn(name) && hasRules(name) : isOn;
  const names = via === ANY_NODE && workers.length > 0 ? workers : all;
  return names.find((name) => isUp(name) && !isSilent(name)) ?? names.find(isUp) ?? names.find(isOn) ?? names[0] ?? '';
}

/**
 * Whether a Service's load balancer has been set up: the nodes know its address, and it has checked their health. A later
 * outage does not change that, because users who have its address do not return to a node port.
 */
export function isBalancerSetUp({ metadata, status }: Service, { kernel }: Site): boolean {
  const address = status?.loadBalancer?.ingress?.[0]?.ip;
  if (address === undefined) return false;
  const cloud = cloudOf(kernel);
  const [balancer] = cloud?.balancers.by('address', address) ?? [];
  if (cloud === undefined || balancer === undefined || balancer.spec.machines.length === 0) return true;
  const key = `${metadata.namespace}/${metadata.name}`;
  const isWaiting = (machine: string): boolean => {
    const rules = networkOf(kernel, machine).state?.packetFilter?.services.get(key);
    const lacksAddress = rules !== undefined && !rules.service.status?.loadBalancer?.ingress;
    return lacksAddress || healthOf(cloud, balancer, machine) === 'unknown';
  };
  return !balancer.spec.machines.every(isWaiting);
}

interface Entries {
  /** The number of machines among which they were chosen. */
  readonly size: number;
  readonly workers: readonly string[];
  /** The workers, and then the machines of the control plane. */
  readonly all: readonly string[];
}

const entries = new WeakMap<Kernel, Entries>();

export const forgetEntry = (kernel: Kernel): boolean => entries.delete(kernel);

function entriesIn(kernel: Kernel): Entries {
  const { size } = kernel.machines;
  const known = entries.get(kernel);
  if (known?.size === size) return known;
  const machines = [...kernel.machines.values()].map(({ config }) => config as MachineConfig);
  const namesOf = (wanted: string): string[] => machines.filter(({ role }) => role === wanted).map(({ name }) => name);
  const [first, ...others] = namesOf('worker');
  const workers = first === undefined ? [] : [...others, first];
  const chosen = { size, workers, all: [...workers, ...namesOf('control-plane')] };
  entries.set(kernel, chosen);
  return chosen;
}
