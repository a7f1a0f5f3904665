import type { CloudRoute } from '../../../model/views/cloud.ts';
import type { CloudAction, CloudOperation } from '../../api/client/cloud-api.ts';
import { DISKS_PER_MACHINE } from '../../api/volumes.ts';
import type { Effect } from '../../kernel/types.ts';
import type { Limited } from './messages.ts';
import {
  listGroups,
  machinesOf,
  newsOfTermination,
  orderMachines,
  outageOfGroup,
  planLaunches,
  terminate,
} from './node-groups.ts';
import { type CloudState, instanceOf, QUOTAS, type Refused, troublesOf } from './state.ts';

type Asked<Action extends CloudAction> = CloudOperation & { readonly action: Action };

/** What the cloud does for one kind of request. */
export interface Operation<Request> {
  /** Checks it and reserves what it needs; says how many ms the work takes. Reads have none. */
  begin?(state: CloudState, request: Request): number | Refused;
  /** What else follows at once from a request that was accepted. */
  begun?(state: CloudState, request: Request): Effect[];
  /** The work is done: the answer; undefined when what it is about does not exist. */
  finish(state: CloudState, request: Request): object | undefined;
}

/** Real clouds take from ten seconds to minutes for a load balancer, and some seconds for the rest. */
const BALANCER_MS = 15_000;
const CHANGE_MS = 3_000;
const ROUTE_MS = 2_000;
const DISK_MS = 4_000;

/** Load balancers get addresses of a range that is set aside for documentation (RFC 5737). */
export const PUBLIC_PREFIX = '198.51.100.';
const FIRST_ADDRESS = 10;
const ADDRESSES = 240;

const balancing: Operation<Asked<'EnsureLoadBalancer' | 'UpdateLoadBalancer'>> = {
  begin(state, { action, name, service, spec }) {
    const old = state.balancers.get(name);
    if (old === undefined && action === 'UpdateLoadBalancer') return notFound(name);
    if (old?.phase === 'deleting') return inUse(`load balancer ${name} is being deleted`);
    if (spec.ports.some(({ protocol }) => protocol === 'sctp')) return invalid('protocol SCTP is not supported');
    const refused = old === undefined ? overQuota(state, 'load-balancers', state.balancers.size) : undefined;
    if (refused !== undefined) return refused;
    const address = spec.wantedAddress ?? old?.address ?? freeAddress(state);
    if (!address.startsWith(PUBLIC_PREFIX)) return invalid(`address ${address} is not in ${PUBLIC_PREFIX}0/24`);
    if (address !== old?.address && isTaken(state, address)) return inUse(`address ${address} is in use`);
    state.balancers.set(name, { name, service, phase: 'creating', spec, ...old, address, ordered: spec });
    return old?.phase === 'active' ? CHANGE_MS : BALANCER_MS;
  },
  finish({ balancers }, { name }) {
    const balancer = balancers.get(name);
    if (balancer === undefined || balancer.phase === 'deleting') return undefined;
    balancers.set(name, { ...balancer, phase: 'active', spec: balancer.ordered });
    return { address: balancer.address };
  },
};

export const OPERATIONS: { readonly [Action in CloudAction]: Operation<Asked<Action>> } = {
  GetInstance: { finish: (state, { name }) => (exists(state, name) ? instanceOf(state, name) : undefined) },
  ListNodeGroups: { finish: (state) => ({ groups: listGroups(state) }) },
  GrowNodeGroup: {
    begin(state, { name, size }) {
      const group = state.groups.get(name);
      if (group === undefined) return notFound(name);
      const outage = outageOfGroup(state, group);
      if (outage) return { status: 503, error: 'ZoneUnavailable: its zone is down', fault: outage.since };
      const more = size - machinesOf(state, group).length;
      const used = state.launches.size + [...state.instances.keys()].filter((one) => exists(state, one)).length;
      const refused = more > 0 ? overQuota(state, 'machines', used + more - 1) : undefined;
      if (refused === undefined) orderMachines(state, group, more);
      return refused ?? 0;
    },
    begun: (state) => planLaunches(state),
    finish: () => ({}),
  },
  DeleteInstance: {
    begin(state, { name }) {
      if (state.groups.by('machine', name).length === 0) return notFound(name);
      terminate(state, name);
      for (const disk of state.disks.by('machine', name)) detach(state, disk.name, name);
      return 0;
    },
    begun: ({ instances }, { name }) => (instances.has(name) ? [newsOfTermination(name)] : []),
    finish: () => ({}),
  },
  GetLoadBalancer: { finish: ({ balancers }, { name }) => balancers.get(name) },
  EnsureLoadBalancer: balancing,
  UpdateLoadBalancer: balancing,
  DeleteLoadBalancer: {
    begin({ balancers }, { name }) {
      const balancer = balancers.get(name);
      if (balancer !== undefined) balancers.set(name, { ...balancer, phase: 'deleting' });
      return CHANGE_MS;
    },
    finish({ balancers }, { name }) {
      if (balancers.get(name)?.phase === 'deleting') balancers.delete(name);
      return {};
    },
  },
  ListRoutes: { finish: (state) => ({ routes: routesOf(state) }) },
  CreateRoute: {
    begin(state, { name, machine }) {
      if (!exists(state, machine)) return notFound(machine);
      const old = state.routes.get(name);
      if (old !== undefined) return old.machine === machine ? ROUTE_MS : inUse(`${name} leads to ${old.machine}`);
      const refused = overQuota(state, 'routes', state.routes.size);
      if (refused === undefined) state.routes.set(name, { name, machine, isReady: false });
      return refused ?? ROUTE_MS;
    },
    finish({ routes }, { name, machine }) {
      if (routes.get(name)?.machine === machine) routes.set(name, { name, machine, isReady: true });
      return routes.get(name);
    },
  },
  DeleteRoute: { begin: ({ routes }, { name }) => (routes.delete(name) ? ROUTE_MS : 0), finish: () => ({}) },
  CreateDisk: {
    begin(state, { name, zone, sizeGiB }) {
      if (state.disks.has(name)) return 0;
      const refused = overQuota(state, 'disks', state.disks.size);
      if (refused === undefined) state.disks.set(name, { name, zone, sizeGiB });
      return refused ?? DISK_MS;
    },
    finish: ({ disks }, { name }) => disks.get(name),
  },
  ResizeDisk: {
    begin: () => DISK_MS,
    finish({ disks }, { name, sizeGiB }) {
      const disk = disks.get(name);
      if (disk && disk.sizeGiB < sizeGiB) disks.set(name, { ...disk, sizeGiB });
      return disks.get(name);
    },
  },
  DeleteDisk: {
    begin({ disks, contents }, { name }) {
      const machine = disks.get(name)?.machine;
      if (machine !== undefined) return inUse(`disk ${name} is attached to ${machine}`);
      contents.delete(name);
      return disks.delete(name) ? DISK_MS : 0;
    },
    finish: () => ({}),
  },
  AttachDisk: {
    begin(state, { name, machine }) {
      const disk = state.disks.get(name);
      if (disk === undefined || !exists(state, machine)) return notFound(disk ? machine : name);
      if (disk.machine === machine) return 0;
      if (disk.machine !== undefined) return inUse(`disk ${name} is attached to ${disk.machine}`);
      const zone = state.instances.get(machine)?.zone;
      if (disk.zone && zone !== disk.zone)
        return invalid(`disk ${name} is in ${disk.zone}, but ${machine} is in ${zone}`);
      if (disk.zone && state.disks.keysBy('machine', machine).size >= DISKS_PER_MACHINE)
        return invalid(`${machine} has ${DISKS_PER_MACHINE} disks already`);
      state.disks.set(name, { ...disk, machine });
      return DISK_MS;
    },
    finish: ({ disks }, { name }) => disks.get(name),
  },
  DetachDisk: {
    begin: (state, { name, machine }) => (detach(state, name, machine) ? DISK_MS : 0),
    finish: () => ({}),
  },
};

/** Takes a disk from a machine; false when it is not there. */
export function detach({ disks }: CloudState, name: string, machine: string): boolean {
  const disk = disks.get(name);
  if (disk?.machine !== machine) return false;
  disks.set(name, { name, zone: disk.zone, sizeGiB: disk.sizeGiB });
  return true;
}

/** The routes that are in force. */
export function routesOf(state: CloudState): CloudRoute[] {
  return [...state.routes.values()]
    .filter(({ isReady }) => isReady)
    .map(({ name, machine }) => ({ name, machine, ...(!exists(state, machine) && { isBlackhole: true }) }));
}

const exists = (state: CloudState, name: string): boolean => (instanceOf(state, name)?.state ?? 'gone') !== 'gone';

const isTaken = ({ balancers }: CloudState, address: string): boolean => balancers.keysBy('address', address).size > 0;

/** An address that was given back is not the next one: a Service that is made anew gets another. */
function freeAddress(state: CloudState): string {
  const address = `${PUBLIC_PREFIX}${FIRST_ADDRESS + (state.addressesGiven++ % ADDRESSES)}`;
  return isTaken(state, address) ? freeAddress(state) : address;
}

function overQuota(state: CloudState, of: Limited, used: number): Refused | undefined {
  const trouble = troublesOf(state, 'quota').find((one) => (one.of ?? of) === of);
  if (trouble === undefined && used < QUOTAS[of]) return undefined;
  const error = `QuotaExceeded: the quota for ${of.replace('-', ' ')} is used up`;
  return { status: 403, error, ...(trouble && { fault: trouble.since }) };
}

/** The refusal for what does not exist. */
export const notFound = (name: string): Refused => ({ status: 404, error: `NotFound: ${name} does not exist` });
const inUse = (why: string): Refused => ({ status: 409, error: `ResourceInUse: ${why}` });
const invalid = (why: string): Refused => ({ status: 400, error: `InvalidParameter: ${why}` });
