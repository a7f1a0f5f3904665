import type { Node, Service } from '../../../../model/api/generated/types.ts';
import { cloudCall, errorOf } from '../../../api/client/cloud-api.ts';
import { type Answer, type Call, isSuccess } from '../../../api/client/messages.ts';
import { deepEqual } from '../../../api/share.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE, type Outcome } from '../controller.ts';
import {
  balancerName,
  FINALIZER,
  hasFinalizer,
  isIncluded,
  machinesOf,
  needsCleanup,
  needsUpdate,
  specOf,
  wantsBalancer,
} from './balancer-spec.ts';
import { patch } from './patch.ts';

interface ServiceState {
  /** Each Service as it was last worked on: its load balancer can be deleted when it is gone. */
  readonly services: Table<Service>;
  /** The nodes that its load balancer was last told. */
  readonly machines: Table<readonly string[]>;
}

/** What the steps of one sync work on. */
interface Sync {
  readonly state: ServiceState;
  readonly key: string;
  readonly service: Service;
  readonly context: ControllerContext;
}

const newServices = defineTable<Service>('service-controller/services');
const newMachines = defineTable<readonly string[]>('service-controller/machines');
/** Before the key of a Service: only its nodes are to be looked at. */
const NODES = 'nodes of ';

/** The calls of a sync, by what an event says when one has failed. */
const STEPS = {
  hold: 'add load balancer cleanup finalizer',
  ensure: 'ensure load balancer',
  publish: 'update load balancer status',
  find: 'check if load balancer exists before cleanup',
  delete: 'delete load balancer',
  release: 'remove load balancer cleanup finalizer',
} as const;
type StepName = keyof typeof STEPS | 'update';

/**
 * Orders a load balancer for each Service of that type, keeps it up to date, and deletes it before the Service goes.
 * Source: staging/src/k8s.io/cloud-provider/controllers/service/controller.go
 */
export const serviceController: Controller<ServiceState> = {
  name: 'service-controller',
  watches: ['services', 'nodes'],
  workers: 1,
  backoff: [5_000, 300_000],
  create: () => ({ services: newServices(), machines: newMachines() }),
  observe(state, { informer, type, object, old }, context) {
    if (informer === 'nodes') {
      if (type !== 'update' || changesBalancers(old as Node, object as Node))
        for (const key of state.machines.keys()) context.enqueue(`${NODES}${key}`);
      return;
    }
    const service = object as Service;
    const key = `${service.metadata.namespace}/${service.metadata.name}`;
    if (
      type === 'delete'
        ? state.services.has(key)
        : needsUpdate(old as Service | undefined, service) || needsCleanup(service)
    )
      context.enqueue(key);
  },
  sync(state, queued, context) {
    const key = queued.replace(NODES, '');
    const known = state.services.get(key);
    if (key !== queued) return known ? updateNodes({ state, key, service: known, context }) : DONE;
    const service = context.store<Service>('services').get(key);
    if (known !== undefined && known.metadata.uid !== service?.metadata.uid)
      return find({ state, key, service: known, context });
    if (service === undefined) return DONE;
    const isWanted = wantsBalancer(service) && service.metadata.deletionTimestamp === undefined;
    if (!isWanted && known === undefined && !hasFinalizer(service)) return DONE;
    state.services.set(key, service);
    return (isWanted ? hold : find)({ state, key, service, context });
  },
  resume(state, queued, progress, [answer], context) {
    const key = queued.replace(NODES, '');
    const service = state.services.get(key) as Service;
    return goOn({ state, key, service, context }, progress as StepName, answer as Answer);
  },
};

const changesBalancers = (old: Node, node: Node): boolean =>
  isIncluded(old) !== isIncluded(node) || old.spec.providerID !== node.spec.providerID;

const next = (progress: StepName, call: Call): Outcome => ({ calls: [call], progress });

function goOn(sync: Sync, done: StepName, answer: Answer): Outcome {
  const { service, context } = sync;
  if (done === 'update') return nodesUpdated(sync, answer);
  const isGone = answer.status === 404 && done !== 'hold' && done !== 'ensure';
  if (!isSuccess(answer) && !isGone) {
    const retry = `failed to ${STEPS[done]}: ${errorOf(answer)}`;
    context.event(service, 'Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${retry}`);
    return { retry };
  }
  switch (done) {
    case 'hold':
      return ensure(sync);
    case 'ensure':
      return publish(sync, (answer.body as { address: string }).address);
    case 'publish':
      return DONE;
    case 'find':
      if (isGone) return release(sync);
      context.event(service, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
      return next('delete', cloudCall({ action: 'DeleteLoadBalancer', ...namesOf(sync) }));
    case 'delete':
      return release(sync);
    case 'release':
      return forget(sync);
  }
}

const namesOf = ({ service, key }: Sync): { name: string; service: string } => ({
  name: balancerName(service),
  service: key,
});

const patchStatus = ({ metadata }: Service, body: object): Call =>
  patch(`namespaces/${metadata.namespace}/services/${metadata.name}/status`, body);

/** The finalizer comes first: no load balancer is ever made that could outlive its Service. */
function hold(sync: Sync): Outcome {
  const { service, context } = sync;
  context.event(service, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
  return hasFinalizer(service)
    ? ensure(sync)
    : next('hold', patchStatus(service, { metadata: { finalizers: [FINALIZER] } }));
}

function ensure(sync: Sync): Outcome {
  const { state, key, service, context } = sync;
  const machines = machinesOf(context.store<Node>('nodes').values());
  if (machines.length === 0) warnOfNoNodes(sync);
  state.machines.set(key, machines);
  return next('ensure', cloudCall({ action: 'EnsureLoadBalancer', ...namesOf(sync), spec: specOf(service, machines) }));
}

function publish({ service, context }: Sync, ip: string): Outcome {
  context.event(service, 'Normal', 'EnsuredLoadBalancer', 'Ensured load balancer');
  if (service.status?.loadBalancer?.ingress?.[0]?.ip === ip) return DONE;
  return next('publish', patchStatus(service, { status: { loadBalancer: { ingress: [{ ip, ipMode: 'VIP' }] } } }));
}

function find(sync: Sync): Outcome {
  sync.state.machines.delete(sync.key);
  return next('find', cloudCall({ action: 'GetLoadBalancer', ...namesOf(sync) }));
}

function release(sync: Sync): Outcome {
  const { key, service, context } = sync;
  if (context.store('services').get(key)?.metadata.uid !== service.metadata.uid) {
    // Another Service may have the name by now.
    context.enqueue(key);
    return forget(sync);
  }
  const metadata = { '$deleteFromPrimitiveList/finalizers': [FINALIZER] };
  return next('release', patchStatus(service, { metadata, status: { loadBalancer: { ingress: null } } }));
}

function forget({ state, key, service, context }: Sync): Outcome {
  context.event(service, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
  state.services.delete(key);
  return DONE;
}

function updateNodes(sync: Sync): Outcome {
  const { state, key, service, context } = sync;
  const machines = machinesOf(context.store<Node>('nodes').values());
  if (deepEqual(state.machines.get(key) ?? machines, machines)) return DONE;
  state.machines.set(key, machines);
  return next('update', cloudCall({ action: 'UpdateLoadBalancer', ...namesOf(sync), spec: specOf(service, machines) }));
}

function nodesUpdated(sync: Sync, answer: Answer): Outcome {
  const { state, key, service, context } = sync;
  const machines = state.machines.get(key) ?? [];
  if (answer.status === 404) return DONE;
  if (!isSuccess(answer)) {
    const hosts = `[${machines.slice(0, NAMES_TOLD).join(' ')}] [node names limited, total number of nodes: ${machines.length}]`;
    const text = `Error updating load balancer with new hosts ${hosts}, error: ${errorOf(answer)}`;
    context.event(service, 'Warning', 'UpdateLoadBalancerFailed', text);
    context.enqueue(key);
  } else if (machines.length === 0) warnOfNoNodes(sync);
  else context.event(service, 'Normal', 'UpdatedLoadBalancer', 'Updated load balancer with new hosts');
  return DONE;
}

const NAMES_TOLD = 20;

function warnOfNoNodes({ service, context }: Sync): void {
  context.event(service, 'Warning', 'UnAvailableLoadBalancer', 'There are no available nodes for LoadBalancer');
}
