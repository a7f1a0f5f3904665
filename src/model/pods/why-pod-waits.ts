/** Why a pod is not ready. The map and the stories put it into words, and the engine's diagnosis follows it to its cause. */

import type { ContainerStatus, Event, Node, PersistentVolumeClaim, Pod, Volume } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { containersOf } from '../api/pod-template.ts';
import { groupBy } from '../lists.ts';
import { componentOf } from '../machines/address.ts';
import { type Refusals, refusalsIn } from '../machines/node-refusals.ts';
import { keyOf, splitKey } from '../objects/keys.ts';
import { type ObjectStore, storeOf } from '../objects/object-store.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { isLeader } from '../views/components.ts';
import { IMAGE_FAILURES, START_FAILURES } from './pod-status.ts';

/** Each `message` is in Kubernetes' own words. */
export type PodWait =
  | { readonly because: 'claim-missing'; readonly claim: string; readonly isEnding: boolean }
  | { readonly because: 'resource-claim-missing'; readonly claim: string }
  | { readonly because: 'claim-unbound'; readonly claim: string; readonly message: string }
  | { readonly because: 'no-scheduler' | 'gated' }
  /** Pods on that node have been preempted for it, and have not ended yet. */
  | { readonly because: 'preempting'; readonly node: string }
  | ({ readonly because: 'unschedulable'; readonly message: string } & Refusals)
  | { readonly because: 'node-not-ready'; readonly node: string }
  /** A volume cannot be mounted, or the pod's sandbox cannot be set up. `reason` is that of the event. */
  | { readonly because: 'mount' | 'setup'; readonly reason: string; readonly message: string }
  | { readonly because: 'image'; readonly image: string; readonly isInvalid?: true }
  | { readonly because: 'cannot-start'; readonly container: string; readonly message: string }
  | { readonly because: 'exits'; readonly container: string; readonly exitCode?: number; readonly reason?: string }
  | { readonly because: 'init'; readonly container: string }
  | { readonly because: 'unready'; readonly container: string; readonly hasProbe: boolean };

/** What a diagnosis has to know besides the pod. It holds for one moment. */
export interface PodSurroundings {
  readonly store: ObjectStore;
  readonly hasScheduler: boolean;
  /** The events about an object. */
  eventsOf(object: KubernetesObject): readonly Event[];
}

/** What holds up a pod that is not ready; undefined while it is just on its way, and once it has ended. */
export function whyPodWaits(pod: Pod, around: PodSurroundings): PodWait | undefined {
  const { spec, status } = pod;
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return undefined;
  if (spec.nodeName === undefined) return whyClaimsWait(pod, around) ?? whyUnplaced(pod, around);
  if (!isNodeReady(spec.nodeName, around)) return { because: 'node-not-ready', node: spec.nodeName };
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  for (const container of containers) {
    const wait = whyContainerWaits(pod, container, around);
    if (wait !== undefined) return wait;
  }
  if (containers.every(({ state }) => state?.waiting !== undefined))
    return whyUnmounted(pod, around) ?? whySetUpFails(pod, around);
  const unready = containers.find(({ state, ready }) => state?.running !== undefined && !ready);
  if (unready === undefined) return undefined;
  const container = spec.containers.find(({ name }) => name === unready.name);
  return container === undefined
    ? { because: 'init', container: unready.name }
    : { because: 'unready', container: unready.name, hasProbe: container.readinessProbe !== undefined };
}

export function podSurroundings(store: ObjectStore, hasScheduler: boolean): PodSurroundings {
  let events: ReadonlyMap<string, readonly Event[]> | undefined;
  return {
    store,
    hasScheduler,
    eventsOf({ metadata }) {
      events ??= groupBy(store.list('Event') as readonly Event[], ({ involvedObject }) => involvedObject.uid ?? '');
      return events.get(metadata.uid ?? '') ?? [];
    },
  };
}

/** The surroundings of pods in a cluster as its frames describe it. */
export function podSurroundingsIn(state: ClusterState): PodSurroundings {
  const leads = (address: string): boolean =>
    componentOf(address) === 'scheduler' && isLeader(state.component(address)) === true;
  return podSurroundings(storeOf(state), state.addresses().some(leads));
}

export function isNodeReady(name: string, { store }: Pick<PodSurroundings, 'store'>): boolean {
  const { conditions = [] } = (store.get('Node', '', name) as Node | undefined)?.status ?? {};
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}

/** The node that keeps a StatefulSet from replacing this pod: it is not ready, so it cannot confirm that the pod has stopped. */
export function nodeHolding({ metadata, spec: { nodeName } }: Pod, store: ObjectStore): string | undefined {
  const isToGo = metadata.deletionTimestamp !== undefined && metadata.ownerReferences?.[0]?.kind === 'StatefulSet';
  return isToGo && nodeName && !isNodeReady(nodeName, { store }) ? nodeName : undefined;
}

/** The key of the claim behind a volume of a pod. */
export function claimKeyIn({ metadata }: Pod, { name, ephemeral, persistentVolumeClaim }: Volume): string | undefined {
  const claim = ephemeral ? `${metadata.name}-${name}` : persistentVolumeClaim?.claimName;
  return claim && keyOf('PersistentVolumeClaim', metadata.namespace, claim);
}

function whyClaimsWait(pod: Pod, around: PodSurroundings): PodWait | undefined {
  for (const key of pod.spec.volumes?.flatMap((volume) => claimKeyIn(pod, volume) ?? []) ?? []) {
    const { kind, namespace, name } = splitKey(key);
    const claim = around.store.get(kind, namespace, name) as PersistentVolumeClaim | undefined;
    if (claim === undefined || claim.metadata.deletionTimestamp !== undefined)
      return { because: 'claim-missing', claim: name, isEnding: claim !== undefined };
    const message = whyUnbound(claim, around);
    if (message !== undefined) return { because: 'claim-unbound', claim: name, message };
  }
  for (const { resourceClaimName: name } of pod.spec.resourceClaims ?? [])
    if (name !== undefined && around.store.get('ResourceClaim', pod.metadata.namespace ?? '', name) === undefined)
      return { because: 'resource-claim-missing', claim: name };
  return undefined;
}

/** A provisioner that has not answered after so many reminders is not there. */
const REMINDERS = 3;

/** What the events of a claim that is not bound say against it; a warning says the most. */
export function whyUnbound(claim: PersistentVolumeClaim, around: PodSurroundings): string | undefined {
  if (claim.status?.phase === 'Bound') return undefined;
  const events = around.eventsOf(claim);
  const isIgnored = ({ reason, count = 0 }: Event): boolean =>
    reason === 'FailedBinding' || (reason === 'ExternalProvisioning' && count >= REMINDERS);
  return (events.findLast(({ type }) => type === 'Warning') ?? events.findLast(isIgnored))?.message;
}

function whyUnplaced({ status }: Pod, { hasScheduler }: PodSurroundings): PodWait | undefined {
  const scheduled = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  if (scheduled?.status !== 'False') return hasScheduler ? undefined : { because: 'no-scheduler' };
  if (scheduled.reason === 'SchedulingGated') return { because: 'gated' };
  const { message = '' } = scheduled;
  const node = status?.nominatedNodeName;
  if (!node) return { because: 'unschedulable', message, ...refusalsIn(message) };
  // A pod is also nominated while its volume is made; its last refusal then ends with what preemption could not do.
  return /not found$|preemption: 0/.test(message) ? undefined : { because: 'preempting', node };
}

/** After a change to an image that does not exist, the kubelet also reports the back-off of the old container. */
export function whyContainerWaits(pod: Pod, status: ContainerStatus, around: PodSurroundings): PodWait | undefined {
  const wait = whyContainerFails(status);
  if (wait?.because !== 'exits') return wait;
  const image = containersOf(pod).find(({ name }) => name === status.name)?.image ?? '';
  if (status.image.includes(image)) return wait;
  const { reason } = around.eventsOf(pod).findLast(({ message }) => message?.includes(`"${image}"`)) ?? {};
  return reason === 'Failed' || reason === 'BackOff' ? { because: 'image', image } : wait;
}

/** The part of the diagnosis that a container's own status gives. */
export function whyContainerFails({
  name,
  image,
  state,
  lastState,
  restartCount,
}: ContainerStatus): PodWait | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {};
  if (reason === 'InvalidImageName') return { because: 'image', image: imageIn(message, image), isInvalid: true };
  if (IMAGE_FAILURES.has(reason)) return { because: 'image', image: imageIn(message, image) };
  if (START_FAILURES.has(reason)) return { because: 'cannot-start', container: name, message };
  const ended = state?.terminated ?? lastState?.terminated;
  const hasFailedAgain = restartCount > 0 && ended !== undefined && ended.exitCode !== 0;
  if (state?.running !== undefined || !(reason === 'CrashLoopBackOff' || hasFailedAgain)) return undefined;
  return { because: 'exits', container: name, exitCode: ended?.exitCode, reason: ended?.reason };
}

const shortName = (image: string): string => image.replace(/^docker\.io\/(library\/)?|:latest$/g, '');

/** The image that has failed may be that of a volume, which only the message names. */
function imageIn(message: string, own: string): string {
  const named = shortName(/image (?:tag )?"([^"]+)"/.exec(message)?.[1] ?? own);
  return named === shortName(own) ? own : named;
}

const VOLUME_EVENTS: ReadonlySet<string> = new Set(['FailedMount', 'FailedAttachVolume', 'SuccessfulAttachVolume']);

/** A volume that cannot be mounted leaves no trace in the pod's status, only an event. */
function whyUnmounted(pod: Pod, around: PodSurroundings): PodWait | undefined {
  const event = around.eventsOf(pod).findLast(({ reason = '' }) => VOLUME_EVENTS.has(reason));
  if (event === undefined || event.reason === 'SuccessfulAttachVolume') return undefined;
  // `MountVolume.SetUp failed for volume "v" : configmap "nope" not found`
  const message = (event.message ?? '').replace(/^MountVolume\.\S+ failed for volume "[^"]*" : /, '');
  return { because: 'mount', reason: event.reason ?? '', message };
}

/** The other warnings of the kubelet come with a status of their own, or are part of starting. */
const SETUP_FAILURE = /^(FailedCreatePod\w+|NetworkNotReady)$/;

function whySetUpFails(pod: Pod, around: PodSurroundings): PodWait | undefined {
  const { reason = '', message = '' } = (pod.status?.podIP ? undefined : around.eventsOf(pod).at(-1)) ?? {};
  return SETUP_FAILURE.test(reason) ? { because: 'setup', reason, message } : undefined;
}
