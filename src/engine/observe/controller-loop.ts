/** Reads one controller's caches, work queue and latest writes. */

import { hasCondition } from '../../model/api/conditions.ts';
import type {
  DaemonSet,
  Deployment,
  EndpointSlice,
  HorizontalPodAutoscaler,
  Job,
  Node,
  PersistentVolumeClaim,
  Pod,
  ReplicaSet,
  Service,
} from '../../model/api/generated/types.ts';
import { controllerOf, isControlledBy, type KubernetesObject } from '../../model/api/object.ts';
import { isListed } from '../../model/api/service-pods.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import type { Comparison, ControllerLoop } from '../../model/protocol/controller-loop.ts';
import { kinds } from '../api/kinds/index.ts';
import { findNewSet } from '../components/controllers/deployment/revisions.ts';
import type { InformerName } from '../components/controllers/informers.ts';
import type { ManagerDefinition } from '../components/controllers/manager.ts';
import { isActive } from '../components/controllers/pod-control.ts';
import type { ControllerManagerState, ControllerState } from '../components/controllers/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { part } from '../kernel/parts.ts';
import { componentOf } from '../kernel/types.ts';
import { viewMessage } from './labels.ts';
import { splitPath } from './path.ts';

const LISTED = 8;
const MOST_WRITES = 24;
const MOST_SEARCHED = 5_000;

type Cached = <T extends KubernetesObject>(informer: InformerName) => T[];

interface Compared {
  readonly comparison?: Comparison;
  readonly related?: readonly KubernetesObject[];
}

/** `about` names objects by their keys: the first that the controller looks after, or whose owner it does, is compared. */
export function controllerLoop(
  kernel: Kernel,
  address: string,
  name: string,
  about: readonly string[],
): ControllerLoop | undefined {
  const manager = kernel.state<ControllerManagerState>(address)?.manager;
  if (manager === undefined) return undefined;
  if (componentOf(address) === 'operator') {
    const loop = part('operators').loopOf(kernel.state(address) as never, about);
    const writes = writesOf(kernel, address, loop.account, undefined);
    return { ...loop, ...queueOf(Object.values(manager.controllers)[0]), name, writes };
  }
  const controller = (kernel.definition(componentOf(address)) as unknown as ManagerDefinition).registry.named(name);
  if (controller === undefined) return undefined;
  const { informers } = manager.client;
  const own = manager.controllers[name];
  const { watches, serviceAccount: account = name } = controller;
  const [main = watches[0], compare] = COMPARED[name] ?? [];
  const find = (informer: InformerName | undefined, key: string) => informer && informers[informer]?.objects.get(key);
  const cached: Cached = (informer) => [...(informers[informer]?.objects.values() ?? [])] as never;

  const named = about.map(splitKey).flatMap(({ kind, namespace, name }) => {
    const informer = watches.find((one) => kinds[one].kind === kind);
    const object = find(informer, storeKey(namespace, name));
    const owner = object && controllerOf(object);
    if (informer === main) return storeKey(namespace, name);
    return main && owner?.kind === kinds[main].kind ? storeKey(namespace, owner.name) : [];
  });
  const { queue, queueLength } = queueOf(own);
  const candidates = [...named, ...queue.map(({ key }) => key), own?.lastSync?.key ?? ''];
  const subject = candidates.map((key) => find(main, key)).find(Boolean);
  const isOfAll = main === 'nodes';
  const { comparison, related = [] } = ((subject || isOfAll) && compare?.(subject as never, cached)) || {};
  return {
    name,
    account,
    comparison,
    queue,
    queueLength,
    caches: watches.map((one) => ({ kind: kinds[one].kind, count: informers[one]?.objects.size ?? 0 })),
    subject: subject && keyIn(subject),
    related: related.slice(0, LISTED).map(keyIn),
    relatedCount: related.length,
    writes: writesOf(kernel, address, account, subject?.metadata.namespace),
  };
}

function queueOf(own: ControllerState | undefined): Pick<ControllerLoop, 'queue' | 'queueLength'> {
  const { processing, queued, failures } = own?.queue ?? {};
  const states = new Map<string, ControllerLoop['queue'][number]['state']>();
  for (const [state, table] of [
    ['working', processing],
    ['waiting', queued],
    ['failing', failures],
  ] as const)
    for (const key of table?.keys() ?? []) if (!states.has(key)) states.set(key, state);
  return { queue: [...states].slice(0, LISTED).map(([key, state]) => ({ key, state })), queueLength: states.size };
}

const storeKey = (namespace: string, name: string): string => (namespace === '' ? name : `${namespace}/${name}`);

const counted = (of: Comparison['of'], desired: number, actual: number, related?: readonly KubernetesObject[]) => ({
  comparison: { of, desired, actual },
  related,
});

const podsOf = (owner: KubernetesObject, cached: Cached): Pod[] =>
  cached<Pod>('pods').filter((pod) => isControlledBy(pod, owner));

function activePods(desired: number, owner: KubernetesObject, cached: Cached): Compared {
  const pods = podsOf(owner, cached).filter(isActive);
  return counted('pods', desired, pods.length, pods);
}

const replicas = (set: ReplicaSet, cached: Cached): Compared => activePods(set.spec.replicas ?? 1, set, cached);

function template(deployment: Deployment, cached: Cached): Compared {
  const sets = cached<ReplicaSet>('replicasets').filter((set) => isControlledBy(set, deployment));
  return counted('template', deployment.spec.replicas ?? 1, findNewSet(deployment, sets)?.spec.replicas ?? 0, sets);
}

function completions(job: Job, cached: Cached): Compared {
  return counted('completions', job.spec.completions ?? 1, job.status?.succeeded ?? 0, podsOf(job, cached));
}

function endpoints(service: Service, cached: Cached): Compared {
  const { selector } = service.spec;
  if (selector === undefined) return {};
  const isSelected = ({ metadata: { namespace, labels } }: Pod): boolean =>
    namespace === service.metadata.namespace &&
    Object.entries(selector).every(([key, value]) => labels?.[key] === value);
  const pods = cached<Pod>('pods').filter((pod) => isSelected(pod) && isListed(pod));
  const slices = cached<EndpointSlice>('endpointslices').filter((slice) => isControlledBy(slice, service));
  const listed = slices.reduce((sum, slice) => sum + (slice.endpoints?.length ?? 0), 0);
  return counted('endpoints', pods.length, listed, [...slices, ...pods]);
}

function balancer({ spec, status, metadata }: Service): Compared {
  const isWanted = spec.type === 'LoadBalancer' && metadata.deletionTimestamp === undefined;
  return counted('balancers', Number(isWanted), Number(Boolean(status?.loadBalancer?.ingress?.length)));
}

function readyNodes(_node: Node | undefined, cached: Cached): Compared {
  const nodes = cached<Node>('nodes');
  const isReady = (node: Node) => hasCondition(node, 'Ready');
  return counted('nodes', nodes.length, nodes.filter(isReady).length);
}

/** The kind that a controller looks after, and what it counts. Any other looks after the first kind that it watches. */
const COMPARED: Readonly<Record<string, readonly [InformerName, (subject: never, cached: Cached) => Compared]>> = {
  'deployment-controller': ['deployments', template],
  'replicaset-controller': ['replicasets', replicas],
  'replicationcontroller-controller': ['replicationcontrollers', replicas],
  'statefulset-controller': ['statefulsets', replicas],
  'daemon-set-controller': [
    'daemonsets',
    (set: DaemonSet, cached) => activePods(set.status?.desiredNumberScheduled ?? 0, set, cached),
  ],
  'job-controller': ['jobs', completions],
  'endpointslice-controller': ['services', endpoints],
  'service-controller': ['services', balancer],
  'node-lifecycle-controller': ['nodes', readyNodes],
  'cloud-node-lifecycle-controller': ['nodes', readyNodes],
  'horizontal-pod-autoscaler-controller': [
    'horizontalpodautoscalers',
    ({ status }: HorizontalPodAutoscaler) =>
      counted('replicas', status?.desiredReplicas ?? 0, status?.currentReplicas ?? 0),
  ],
  'persistentvolume-controller': [
    'persistentvolumeclaims',
    ({ status }: PersistentVolumeClaim) => counted('volumes', 1, Number(status?.phase === 'Bound')),
  ],
};

/** Writes in other namespaces than that of the compared object are left out. */
function writesOf(
  kernel: Kernel,
  address: string,
  account: string,
  namespace: string | undefined,
): ControllerLoop['writes'] {
  const writes: ControllerLoop['writes'][number][] = [];
  const statuses = new Map<number, number>();
  const startedAt = kernel.processes.get(address)?.startedAt ?? 0;
  let left = MOST_SEARCHED;
  for (const message of kernel.log.backwards()) {
    const { body, from, to, sentAt } = message;
    if (left-- === 0 || writes.length === MOST_WRITES || sentAt < startedAt) break;
    if (to === address && (body.type === 'apiResponse' || body.type === 'cloudResponse') && message.dueAt <= kernel.now)
      statuses.set(body.requestId, body.status);
    const isWrite =
      body.type === 'apiRequest'
        ? body.method !== 'GET' && !/\/events(\/|$)/.test(body.path)
        : body.type === 'cloudRequest';
    if (from !== address || !isWrite || !('user' in body) || !body.user?.endsWith(`:${account}`)) continue;
    const where = body.type === 'apiRequest' ? splitPath(body.path)?.namespace : undefined;
    if (namespace && where && where !== namespace) continue;
    writes.push({
      message: viewMessage(message, (id) => kernel.message(id)),
      status: statuses.get(body.requestId as number),
    });
  }
  return writes;
}
