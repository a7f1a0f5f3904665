import type { BalancerSpec, CloudRoute, Disk, Instance } from '../../../model/views/cloud.ts';
import type { CloudRequest } from '../../api/client/cloud-api.ts';
import { type Limiter, newLimiter } from '../../api/client/limiter.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Address } from '../../kernel/types.ts';
import type { DiskContent } from '../../os/cri/disks.ts';
import { prefixOf } from '../../os/network/routes.ts';
import type { CloudConfig, GroupConfig, Trouble } from './messages.ts';

export interface Balancer {
  readonly name: string;
  readonly service: string;
  readonly address: string;
  readonly phase: 'creating' | 'active' | 'deleting';
  /** What is in force, and what will be when the operation under way is done. */
  readonly spec: BalancerSpec;
  readonly ordered: BalancerSpec;
}

/** A port of a machine that load balancers ask for its health. */
export interface Check {
  readonly machine: string;
  readonly port: number;
  readonly health: 'unknown' | 'healthy' | 'unhealthy';
  /** Results in a row that say otherwise. */
  readonly against: number;
  readonly isAsked: boolean;
}

/** Why the API says no. `fault`: the message with which the trouble began. */
export interface Refused {
  readonly status: number;
  readonly error: string;
  readonly fault?: number;
}

/** A request that is not answered yet. */
export interface Work {
  readonly from: Address;
  readonly request: CloudRequest;
  readonly refused?: Refused;
  /** When an API that is not slow has done it. */
  readonly doneAt: number;
}

/** A trouble, and the message that told of it. */
export type KnownTrouble = Trouble & { readonly since: number };

/** What is on a disk, and the machine that read it last. */
interface Stored {
  readonly content: DiskContent;
  readonly machine: string;
}

/** A machine that has been ordered. `isPlanned` says that the timer for its launch is set. */
interface Launch {
  readonly group: string;
  readonly isPlanned: boolean;
}

export interface CloudState {
  readonly instances: Table<Instance>;
  readonly groups: Table<GroupConfig>;
  readonly launches: Table<Launch>;
  readonly balancers: Table<Balancer>;
  readonly routes: Table<CloudRoute & { readonly isReady: boolean }>;
  readonly disks: Table<Disk>;
  readonly contents: Table<Stored>;
  readonly checks: Table<Check>;
  /** By the id of the request's message. */
  readonly work: Table<Work>;
  /** By the id of the fault. */
  readonly troubles: Table<KnownTrouble>;
  readonly limiter: Limiter;
  addressesGiven: number;
  isChecking: boolean;
  lastRefusal: { readonly at: number; readonly action: string; readonly error: string } | null;
}

/** How many of each an account may have. */
export const QUOTAS = { 'load-balancers': 50, routes: 1_000, disks: 1_000, machines: 250 } as const;
const CALLS_PER_SECOND = 100;
const CALLS_AT_ONCE = 400;

const newInstances = defineTable<Instance>('cloud/instances', { address: ({ publicIP }) => publicIP });
const newGroups = defineTable<GroupConfig>('cloud/groups', { machine: ({ machines }) => machines });
const newLaunches = defineTable<Launch>('cloud/launches');
const newBalancers = defineTable<Balancer>('cloud/balancers', { address: ({ address }) => address });
const newRoutes = defineTable<CloudRoute & { readonly isReady: boolean }>('cloud/routes', {
  prefix: ({ name }) => prefixOf(name),
  machine: ({ machine }) => machine,
});
const newDisks = defineTable<Disk>('cloud/disks', { machine: ({ machine }) => machine });
const newContents = defineTable<Stored>('cloud/contents');
const newChecks = defineTable<Check>('cloud/checks');
const newWork = defineTable<Work>('cloud/work');
const newTroubles = defineTable<KnownTrouble>('cloud/troubles');

/** A cloud with the cluster's machines and nothing else; after a crash, with all that it had. */
export function createCloud(config: CloudConfig, disk: unknown): CloudState {
  const fresh = { work: newWork(), troubles: newTroubles(), isChecking: false };
  if (disk !== undefined) return { ...(disk as CloudState), ...fresh };
  const groups = newGroups();
  for (const group of config.groups ?? []) groups.set(group.name, group);
  const instances = newInstances();
  for (const instance of config.instances) instances.set(instance.name, instance);
  return {
    ...fresh,
    groups,
    launches: newLaunches(),
    instances,
    balancers: newBalancers(),
    routes: newRoutes(),
    disks: newDisks(),
    contents: newContents(),
    checks: newChecks(),
    limiter: newLimiter(CALLS_PER_SECOND, CALLS_AT_ONCE),
    addressesGiven: 0,
    lastRefusal: null,
  };
}

/** The troubles of one sort. */
export const troublesOf = <Is extends Trouble['is']>(state: CloudState, is: Is): (KnownTrouble & { is: Is })[] =>
  [...state.troubles.values()].filter((trouble): trouble is KnownTrouble & { is: Is } => trouble.is === is);

/** A machine as it is now. */
export function instanceOf(state: CloudState, name: string): Instance | undefined {
  const instance = state.instances.get(name);
  for (const is of ['gone', 'stopped'] as const)
    if (instance && troublesOf(state, is).some(({ machine }) => machine === name)) return { ...instance, state: is };
  return instance;
}

/** The trouble that keeps a load balancer from passing anything on. */
export const outageOf = (state: CloudState, { service }: Balancer): KnownTrouble | undefined =>
  troublesOf(state, 'balancer-down').find((trouble) => (trouble.service ?? service) === service);

/** What a load balancer knows of one of its machines. */
export const healthOf = ({ checks }: CloudState, { spec }: Balancer, machine: string): Check['health'] =>
  checks.get(`${machine}:${spec.healthPort}`)?.health ?? 'unknown';
