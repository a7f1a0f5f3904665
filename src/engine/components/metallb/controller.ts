/** MetalLB's controller gives each Service of type LoadBalancer an address. Source: metallb/metallb controller/service.go */
import type { Service } from '../../../model/api/generated/types.ts';
import {
  type ClientState,
  call,
  hasSynced,
  involvedOf,
  isSuccess,
  newRecorder,
  objectKey,
  type Recorder,
  receive,
  recordEvent,
  startInformers,
} from '../../api/client/index.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import {
  type Body,
  type ComponentDefinition,
  type Effect,
  type Env,
  log,
  type Step,
  timer,
} from '../../kernel/types.ts';
import { addOnClient, listed, replacingStatus } from '../../os/network/add-on.ts';
import type { AddOnConfig } from '../../os/network/messages.ts';
import {
  addressOf,
  annotationOf,
  contains,
  firstFree,
  type IPAddressPool,
  isBalanced,
  resourcePath,
  serves,
} from './pools.ts';

interface ControllerState {
  readonly client: ClientState;
  readonly recorder: Recorder;
  readonly config: AddOnConfig;
  /** By Service: its address, or why it has none. */
  readonly assigned: Table<Assignment>;
}

type Assignment =
  | { readonly address: string; readonly pool: string }
  | { readonly address?: undefined; readonly error: string };

const newAssigned = defineTable<Assignment>('metallb/assigned', { address: ({ address }) => address });
const FROM_POOL = 'metallb.io/ip-allocated-from-pool';
const SYNC = 'sync';
const STATUS = 'status';
const BATCH_MS = 20;
const RETRY_MS = 5_000;

const step: Step<ControllerState, Body> = (state, message, env) => {
  const { client, config, assigned } = state;
  const { body } = message;
  if (body.type === 'start') return startInformers(client, env);
  if (body.type === 'timer' && body.key === SYNC) return sync(state, env);
  const wasSynced = hasSynced(client);
  const received = receive(client, message, env);
  if (received === undefined || !hasSynced(client)) return received?.effects ?? [];
  const { effects, deltas, answers } = received;
  const hasNews = deltas.some(
    ({ informer, object }) =>
      informer !== 'services' || isBalanced(config, object as Service) || assigned.has(objectKey(object)),
  );
  if (hasNews || !wasSynced) return [...effects, timer(SYNC, BATCH_MS)];
  const hasFailed = answers.some((answer) => answer.tag === STATUS && !isSuccess(answer));
  return hasFailed ? [...effects, timer(SYNC, RETRY_MS, { periodic: true })] : effects;
};

function sync(state: ControllerState, env: Env): Effect[] {
  const { client, config, assigned, recorder } = state;
  const services = listed<Service>(client, 'services').filter((one) => isBalanced(config, one));
  const pools = listed<IPAddressPool>(client, 'ipaddresspools');
  const before = new Map(assigned.entries());
  assigned.clear();
  // Those that have an address come first, so that they keep it.
  const heldBy = (service: Service): string | undefined =>
    before.get(objectKey(service))?.address ?? addressOf(service);
  return [...services.filter(heldBy), ...services.filter((one) => !heldBy(one))].flatMap((service) => {
    const key = objectKey(service);
    const assignment = assign(assigned, pools, service, heldBy(service));
    assigned.set(key, assignment);
    const event = (type: 'Normal' | 'Warning', reason: string, text: string): Effect[] => [
      log(
        JSON.stringify({
          event: reason,
          level: type === 'Normal' ? 'info' : 'error',
          msg: text,
          service: key,
          ts: '{iso}',
        }),
      ),
      ...recordEvent(recorder, client, env, involvedOf(service), type, reason, text),
    ];
    const effects: Effect[] = [];
    if (assignment.address !== addressOf(service))
      effects.push(...call(client, env, statusWrite(service, assignment), STATUS));
    if (assignment.address !== undefined && assignment.address !== heldBy(service))
      effects.push(...event('Normal', 'IPAllocated', `Assigned IP ["${assignment.address}"]`));
    // Without any pool a real one waits for its configuration, and says nothing.
    if ('error' in assignment && pools.length > 0 && JSON.stringify(before.get(key)) !== JSON.stringify(assignment))
      effects.push(...event('Warning', 'AllocationFailed', `Failed to allocate IP for "${key}": ${assignment.error}`));
    return effects;
  });
}

function statusWrite(service: Service, assignment: Assignment) {
  if (assignment.address === undefined) return replacingStatus(service, 'services', { loadBalancer: {} });
  const metadata = {
    ...service.metadata,
    annotations: { ...service.metadata.annotations, [FROM_POOL]: assignment.pool },
  };
  return replacingStatus({ ...service, metadata }, 'services', {
    loadBalancer: { ingress: [{ ip: assignment.address }] },
  });
}

function assign(
  assigned: Table<Assignment>,
  pools: readonly IPAddressPool[],
  service: Service,
  held: string | undefined,
): Assignment {
  const wanted = annotationOf(service, 'loadBalancerIPs') ?? service.spec.loadBalancerIP;
  const named = annotationOf(service, 'address-pool');
  const holderOf = (address: string): string | undefined => [...assigned.keysBy('address', address)][0];
  const allowed = pools.filter((pool) => serves(pool, service) && (named ?? pool.metadata.name) === pool.metadata.name);
  const address = wanted ?? held;
  const home = allowed.find((pool) => address !== undefined && contains(pool, address));
  if (address !== undefined && home !== undefined && !holderOf(address)) return { address, pool: home.metadata.name };
  if (wanted !== undefined)
    return {
      error: home
        ? `can't change sharing key for "${objectKey(service)}", address also in use by ${holderOf(wanted)}`
        : `["${wanted}"] is not allowed in config`,
    };
  if (named !== undefined && allowed.length === 0) return { error: `unknown pool "${named}"` };
  // A pool that is reserved for some Services comes first for them, by its priority.
  const rankOf = ({ spec: { serviceAllocation } }: IPAddressPool): number =>
    serviceAllocation ? serviceAllocation.priority || 2 ** 31 : 2 ** 32;
  for (const pool of allowed.toSorted((one, other) => rankOf(one) - rankOf(other))) {
    const free =
      named !== undefined || pool.spec.autoAssign !== false
        ? firstFree(pool, (one) => holderOf(one) !== undefined)
        : undefined;
    if (free !== undefined) return { address: free, pool: pool.metadata.name };
  }
  return { error: pools.length === 0 ? 'no pools' : 'no available IPs' };
}

export const definition: ComponentDefinition<ControllerState, Body, AddOnConfig> = {
  component: 'metallb-controller',
  create: (config) => ({
    client: addOnClient(config, 'controller', ['/api/v1/services', resourcePath(config, 'ipaddresspools')]),
    recorder: newRecorder('metallb-controller'),
    config,
    assigned: newAssigned(),
  }),
  step,
  peers: ({ client }) => [client.server],
  view: ({ client, assigned }) => ({
    synced: hasSynced(client),
    addresses: [...assigned.indexValues('address')].length,
  }),
};
