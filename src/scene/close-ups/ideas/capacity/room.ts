/** What is reserved on each node, what is really used, and how much the new pod asks for. */
import type { ConfigMap, Node, Pod } from '../../../../model/api/generated/types.ts';
import { keyIn, keyOf } from '../../../../model/objects/keys.ts';
import { requestsOf } from '../../../../model/pods/resource-requests.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import { virtualTime } from '../../../kit/api-time.ts';
import { type App, byAge, templateOf } from '../../../kit/apps.ts';
import { amountIn, parseAmount, type Resource } from '../../../kit/sheet/amounts.ts';
import {
  filterOn,
  hasWaitingPod,
  nodesFor,
  type Scheduling,
  schedulingOf,
  takesRoom,
} from '../../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appSubject, ownObjects } from '../../../kit/sheet/subjects.ts';
import { roomAround, secretsIn } from '../../../kit/staging.ts';
import { TEXT } from './text.ts';

export interface Tenant {
  readonly pod: Pod;
  readonly app: App | undefined;
  readonly reserved: number;
  readonly used: number;
}

export interface NodeRoom {
  readonly name: string;
  readonly size: number;
  /** The system's pods first, without the new pod. */
  readonly tenants: readonly Tenant[];
  readonly free: number;
  /** The new pod, if it is on this node. */
  readonly own?: Tenant;
  /** Whether the engine has said what the pods use. */
  readonly isMeasured: boolean;
}

export interface Room extends Scheduling {
  readonly resource: Resource;
  /** What the new pod requests in the cluster, and what is drawn while its edge is dragged. */
  readonly requested: number;
  readonly asked: number;
  readonly isDragged: boolean;
  /** Whether the pod also requests the resource that is not shown. */
  readonly hasOther: boolean;
  readonly nodes: readonly NodeRoom[];
  readonly allNodes: number;
  /** Priorities decide who is pushed out. */
  readonly isRanked: boolean;
  readonly showsUse: boolean;
}

const MOST_NODES = 3;

const requestOf = (app: App, pod: Pod | undefined, resource: Resource): number =>
  amountIn(requestsOf(pod ?? ((templateOf(app.object) ?? {}) as Pod)), resource);

const sizeOf = ({ state }: Sheet, node: string, resource: Resource): number =>
  parseAmount(resource, state.object<Node>(`Node//${node}`)?.status?.allocatable?.[resource]);

export function roomOf(sheet: Sheet): Room | undefined {
  const app = appSubject(sheet, TEXT.lack, (one) => fitOf(sheet, one));
  if (app === undefined) return undefined;
  const scheduling = schedulingOf(sheet, app);
  const { shown, all } = nodesFor(sheet, scheduling, MOST_NODES);
  if (shown.length === 0) {
    sheet.lacks(TEXT.noNodes);
    return undefined;
  }
  const resource = resourceFor(sheet, scheduling, shown);
  const requested = requestOf(app, scheduling.pod, resource);
  const dragged = sheet.choice('request');
  const { pod } = scheduling;
  // What has been there since the first scene is not new, and nothing is being decided about it.
  const isSettled = pod?.spec.nodeName && (sheet.focus.memory?.settled?.has(keyIn(pod)) || isOfPreparation(sheet, pod));
  const nodes = shown.map((name) => nodeRoom(sheet, name, resource, isSettled ? undefined : pod));
  const isRanked =
    (roomAround(sheet.focus).isCompact === true &&
      ownObjects(sheet, 'PriorityClass').some(({ metadata }) => !metadata.name.startsWith('system-'))) ||
    nodes.some(({ tenants, own }) =>
      tenants.concat(own ?? []).some((one) => !one.app?.isSystem && one.pod.spec.priority),
    );
  const { hides } = sheet.focus.staging ?? {};
  const showsUse = hides
    ? !([TEXT.used(''), TEXT.assumedUse('')].some(hides) || isRanked)
    : sheet.choice('use') !== 'hidden';
  return {
    ...scheduling,
    resource,
    requested,
    asked: Number(dragged ?? requested),
    isDragged: dragged !== undefined,
    nodes,
    isRanked,
    showsUse,
    decision: isSettled ? undefined : scheduling.decision,
    allNodes: all,
    hasOther: requestOf(app, scheduling.pod, resource === 'cpu' ? 'memory' : 'cpu') > 0 || requested === 0,
  };
}

/** It got its node before the reader arrived at a stop, and the reader cannot change its request there. */
function isOfPreparation(sheet: Sheet, { status }: Pod): boolean {
  const { before } = secretsIn(sheet.focus);
  const placed = virtualTime(status?.conditions?.find(({ type }) => type === 'PodScheduled')?.lastTransitionTime);
  // The API has whole seconds.
  return before !== undefined && placed !== undefined && placed + 1000 <= before && !sheet.offers('request');
}

/** An app that waits for room, or else the newest that reserves something. */
function fitOf({ apps }: Sheet, app: App): number {
  const reserves = requestOf(app, app.sample[0], 'cpu') + requestOf(app, app.sample[0], 'memory') > 0;
  return 1 + 4 * Number(hasWaitingPod(app)) + 2 * Number(reserves) + apps.all.indexOf(app) / apps.all.length;
}

/** The reader's choice, or the one that the scheduler has found lacking, or the one of which the pod asks the larger share. */
function resourceFor(sheet: Sheet, scheduling: Scheduling, nodes: readonly string[]): Resource {
  const chosen = sheet.choice('resource');
  if (chosen === 'cpu' || chosen === 'memory') return chosen;
  const weight = (resource: Resource): number =>
    nodes.filter((node) => isShortOf(scheduling, node, resource)).length +
    requestOf(scheduling.app, scheduling.pod, resource) / (sizeOf(sheet, nodes[0] as string, resource) || 1);
  return weight('memory') > weight('cpu') ? 'memory' : 'cpu';
}

export function isShortOf(scheduling: Scheduling, node: string, resource: Resource): boolean {
  const filter = filterOn(scheduling, node);
  return filter?.ok === false && filter.reasons.includes(`Insufficient ${resource}`);
}

/** Whether a pod's use is a fact of the story, as with Orrery's own images, or only the model's guess about a real one. */
export function hasStatedUse({ state }: Sheet, { metadata, spec }: Pod): boolean {
  const described = state.object<ConfigMap>(keyOf('ConfigMap', metadata.namespace, 'orrery-images'))?.data ?? {};
  const stated = Object.values(described).filter((text) => /cpuMillis|memoryMiB/.test(text));
  return spec.containers.every(
    ({ image = '' }) => image.startsWith('orrery/') || stated.some((text) => text.includes(image.split(':')[0] ?? '')),
  );
}

function nodeRoom(sheet: Sheet, name: string, resource: Resource, newPod: Pod | undefined): NodeRoom {
  const use = sheet.ask('nodeUse', { node: name });
  const all = objectsOf<Pod>(sheet.state, sheet.state.podsOnNode(name))
    .filter(takesRoom)
    .sort(byAge)
    .map((pod) => ({
      pod,
      app: sheet.apps.ofPod(pod),
      reserved: amountIn(requestsOf(pod), resource),
      used: amountIn(use?.pods[pod.metadata.uid ?? ''], resource),
    }))
    .sort((one, other) => Number(other.app?.isSystem) - Number(one.app?.isSystem));
  const own = all.find(({ pod }) => pod.metadata.uid === newPod?.metadata.uid);
  const tenants = all.filter((one) => one !== own);
  const size = sizeOf(sheet, name, resource);
  const free = tenants.reduce((left, { reserved }) => left - reserved, size);
  return { name, size, tenants, own, free: Math.max(0, free), isMeasured: use !== undefined };
}

/** The pod that uses the most beyond its request, where that is enough to see. */
export const overuserOn = ({ tenants, size }: NodeRoom): Tenant | undefined =>
  tenants
    .filter(({ used, reserved, app }) => !app?.isSystem && used - reserved > size / 20)
    .sort((one, other) => other.used - other.reserved - (one.used - one.reserved))[0];
