import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { ContainerdState } from '../../engine/components/runtime/state.ts';
import { hasCondition } from '../../model/api/conditions.ts';
import type { EndpointSlice, Node, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { keyOf } from '../../model/objects/keys.ts';
import { failingOf, meanWaitOf, type PodLoad, sumOfPoints } from '../../model/pictures/load.ts';
import type { AnswerOf, PictureQueryName, QuestionOf } from '../../model/pictures/queries.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { fieldAt, hasFields, pairsAt } from './fields.ts';

/** Objects by `Kind` or `Kind/name`. `start` is the cluster as it was when the stop began. */
export function objectsOf(
  cluster: SimulatedCluster,
  which: string,
  { namespace = 'default', where, strict }: Condition = {},
  start?: SimulatedCluster,
): KubernetesObject[] {
  const [kind = '', name] = which.split('/');
  return cluster
    .list(kind, namespace === '*' ? undefined : namespace)
    .filter((object) => name === undefined || object.metadata.name === name)
    .filter((object) => hasFields(strict ? inEffect(cluster, object, start) : object, where));
}

/** An object as it takes effect: a tainted node is unschedulable, and a paused Deployment has the template that it runs. */
export function inEffect(cluster: SimulatedCluster, object: KubernetesObject, start?: SimulatedCluster): unknown {
  if (object.kind === 'Node') {
    const [before] = start ? objectsOf(start, `Node/${object.metadata.name}`) : [];
    return closedByTaint(object as Node, before as Node | undefined);
  }
  if (object.kind !== 'Deployment' || !fieldAt(object, 'spec.paused')) return object;
  const { namespace, uid = '' } = object.metadata;
  const where = { 'metadata.ownerReferences.0.uid': uid, 'spec.replicas': { above: 0 } };
  const revisionOf = ({ metadata }: KubernetesObject): number =>
    Number(metadata.annotations?.['deployment.kubernetes.io/revision']);
  const [oldest] = objectsOf(cluster, 'ReplicaSet', { namespace, where }).sort((a, b) => revisionOf(a) - revisionOf(b));
  return {
    ...object,
    spec: { ...(fieldAt(object, 'spec') as object), template: fieldAt(oldest ?? object, 'spec.template') },
  };
}

/** Kubernetes' own taints go away by themselves, and those from `before` are not the reader's work, so they close no node. */
function closedByTaint(node: Node, before?: Node): Node {
  const added = node.spec?.taints?.filter(
    ({ key, effect }) => !before?.spec?.taints?.some((one) => one.key === key && one.effect === effect),
  );
  const isClosed = added?.some(
    ({ key, effect }) => effect !== 'PreferNoSchedule' && !/^node(-role)?\.kubernetes\.io\//.test(key),
  );
  return isClosed ? { ...node, spec: { ...node.spec, unschedulable: true } } : node;
}

/** Why a condition finds no object: its kind is unknown, or a field has another value. */
export function whyNone(cluster: SimulatedCluster, { objects, namespace, where = {} }: Condition): string | undefined {
  if (objects === undefined) return undefined;
  if (!/^[A-Z]/.test(objects)) return 'Write the kind as in a manifest, such as Service.';
  const [first] = objectsOf(cluster, objects, { namespace });
  const [path] = Object.entries(where).find(([path, wanted]) => !hasFields(first, { [path]: wanted })) ?? [];
  if (first === undefined || path === undefined) return undefined;
  return `In ${first.metadata.name}, ${path} is ${JSON.stringify(fieldAt(first, path))?.slice(0, 80) ?? 'not set'}.`;
}

/** Pods by labels, by name, or `all`; `old` has the uids of those that are not new. */
export function podsOf(
  cluster: SimulatedCluster,
  which: string,
  condition: Condition,
  old?: ReadonlySet<unknown>,
): Pod[] {
  const { are, node } = condition;
  const labels = which.split(',').map((pair) => pair.trim().split('='));
  return (objectsOf(cluster, 'Pod', condition) as Pod[]).filter((pod) => {
    const { metadata, spec } = pod;
    const isMeant =
      which === 'all' ||
      which === metadata.name ||
      labels.every(([key = '', value = null]) => metadata.labels?.[key] === value);
    if (!isMeant || (node !== undefined && spec?.nodeName !== node)) return false;
    if (metadata.deletionTimestamp !== undefined) return are === 'leaving';
    // A drain leaves the pods of DaemonSets, and static pods, which their node owns.
    if (are === 'evictable')
      return !metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node');
    const isReady = hasCondition(pod, 'Ready');
    return [
      undefined,
      isReady ? 'ready' : 'unready',
      spec?.nodeName ? 'placed' : 'unplaced',
      old?.has(metadata.uid) === false ? 'new' : 'old',
    ].includes(are);
  });
}

/** The workloads that are meant to have pods, apart from the cluster's own. */
export const appsOf = (cluster: SimulatedCluster): KubernetesObject[] =>
  ['Deployment', 'StatefulSet', 'DaemonSet']
    .flatMap((kind) => cluster.list(kind))
    .filter((app) => !app.metadata.namespace?.startsWith('kube-') && fieldAt(app, 'spec.replicas') !== 0);

/** Whether an app of an earlier moment has been deleted, scaled to zero, or has lost its last ready pod. */
export function hasStopped(cluster: SimulatedCluster, before: KubernetesObject): boolean {
  const { name = '', namespace = 'default' } = before.metadata;
  const now = cluster.get(before.kind, namespace, name);
  const isReady = (app: unknown): boolean =>
    Boolean(fieldAt(app, 'status.readyReplicas') ?? fieldAt(app, 'status.numberReady'));
  return (
    now?.metadata.uid !== before.metadata.uid ||
    fieldAt(now, 'spec.replicas') === 0 ||
    (isReady(before) && !isReady(now))
  );
}

/** The pods that a workload or a Service selects. */
export function podsBehind(cluster: SimulatedCluster, object: KubernetesObject, are?: Condition['are']): Pod[] {
  const pairs = pairsAt(object, object.kind === 'Service' ? 'spec.selector' : 'spec.selector.matchLabels');
  return podsOf(cluster, pairs.join(), { namespace: object.metadata.namespace, are });
}

/** How many containers of a pod its node's containerd runs. */
export function containersOf({ kernel }: SimulatedCluster, { spec, metadata }: Pod): number {
  const containers = kernel.state<ContainerdState>(`containerd@${spec?.nodeName}`)?.containers.values() ?? [];
  return [...containers].filter(({ podUid, state }) => podUid === metadata.uid && state.endsWith('RUNNING')).length;
}

/** Addresses that a Service's EndpointSlices list as ready. */
export function endpointsOf(
  cluster: SimulatedCluster,
  service: string,
  { namespace = 'default', node }: Condition = {},
): string[] {
  return (cluster.list('EndpointSlice', namespace) as EndpointSlice[])
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions, nodeName }) => conditions?.ready === true && (node === undefined || nodeName === node))
    .flatMap(({ addresses }) => addresses);
}

/** Addresses that a node's rules for a Service lead to. */
export function rulesOf(cluster: SimulatedCluster, node: string, service: string, namespace = 'default'): string[] {
  const lines = cluster.iptablesSave(node).split('\n');
  const translating = lines.filter((line) => line.includes('--to-destination ')).join('\n');
  const rules = translating.matchAll(/--comment "?([\w/.-]+).*--to-destination ([\d.]+)/g);
  return [
    ...new Set([...rules].flatMap(([, name, address = '']) => (name === `${namespace}/${service}` ? address : []))),
  ];
}

/** The machines on which a part runs just now. */
export const hostsOf = ({ kernel }: SimulatedCluster, part: string): string[] =>
  [...kernel.processes.values()].filter(({ component }) => component === part).map(({ host }) => host);

/** Conditions on load count what the pictures show. */
export const ask = <Name extends PictureQueryName>(
  cluster: SimulatedCluster,
  name: Name,
  about: QuestionOf<Name>,
): AnswerOf<Name> => cluster.forPicture({ name, about }) as AnswerOf<Name>;

export const loadsOf = (cluster: SimulatedCluster, which: string, condition: Condition): readonly PodLoad[] =>
  ask(cluster, 'podLoads', {
    pods: podsOf(cluster, which, condition).map(({ metadata }) => keyOf('Pod', metadata.namespace, metadata.name)),
  });

/** For how many whole seconds up to now every request was answered. */
export function secondsAnswered(cluster: SimulatedCluster): number {
  // Calls that pods make by themselves, such as a probe's, are too rare to have a streak.
  const all = cluster.users();
  const visitors = all.filter(({ isScript }) => !isScript);
  const streaks = (visitors.length > 0 ? visitors : all).map(({ seconds }) => {
    const lastBad = seconds.findLastIndex(({ failed, refused, lost }) => failed + refused + lost > 0);
    return seconds.slice(lastBad + 1).filter(({ at, sent, answered }) => at + 1000 <= cluster.now && sent === answered)
      .length;
  });
  return streaks.length === 0 ? 0 : Math.min(...streaks);
}

const LOAD_SECONDS = 5;

/** One figure of what users have got in the last seconds. */
export function loadOf(cluster: SimulatedCluster, which: string, users?: string): number {
  const all = sumOfPoints(ask(cluster, 'loadHistory', { users, seconds: LOAD_SECONDS }).points);
  const figures = {
    sent: all.sent / LOAD_SECONDS,
    failing: failingOf(all),
    wait: meanWaitOf(all),
    slowest: all.slowestMs,
  };
  return Math.round(figures[which as keyof typeof figures]);
}
