import type {
  Container,
  Pod,
  PodCondition,
  PodStatus,
  ResourceRequirements,
} from '../../../model/api/generated/types.ts';
import { addQuantities, bytes, cpuMillis } from '../../../model/api/quantity.ts';
import { goJson } from '../../api/go-json.ts';
import { containersTotal } from '../../api/kinds/pod/usage.ts';
import { deepEqual, put, sharingEqual } from '../../api/share.ts';
import type { UpdateContainerResources } from '../../os/cri/messages.ts';
import { release, reserve } from './admission.ts';
import { machineResources } from './allocatable.ts';
import { conditionOf, keepOrMake } from './conditions.ts';
import { callRuntime, type Kubelet, podEvent, syncAtRelist, update } from './kubelet.ts';
import { containerOf, containersOf, initContainersOf, podRequests } from './resources.ts';
import { NO_SUM, type PodWorker, type Resize } from './state.ts';

const allOf = (pod: Pod): readonly Container[] => [...initContainersOf(pod), ...containersOf(pod)];
const differs = (container: Container, other: Pod): boolean =>
  !deepEqual(container.resources, containerOf(other, container.name)?.resources);

const differsAsWhole = (pod: Pod, other: Pod): boolean => !deepEqual(pod.spec.resources, other.spec.resources);
const isResized = (pod: Pod, other: Pod): boolean =>
  differsAsWhole(pod, other) || allOf(pod).some((container) => differs(container, other));

function withResources(
  pod: Pod,
  from: readonly Pick<Container, 'name' | 'resources'>[],
  whole: ResourceRequirements | undefined,
): Pod {
  const kept = (one: Container): Container =>
    put(one, 'resources', from.find(({ name }) => name === one.name)?.resources ?? one.resources);
  const spec = put(put(pod.spec, 'resources', whole), 'initContainers', pod.spec.initContainers?.map(kept));
  return { ...pod, spec: { ...spec, containers: spec.containers.map(kept) } };
}

/** What a worker keeps of a changed pod: new resources are only desired until the node grants them. */
export function desiredResources({ pod: granted, resize }: PodWorker, pod: Pod): Pick<PodWorker, 'pod' | 'resize'> {
  if (!resize && pod.metadata.generation === granted.metadata.generation) return { pod };
  if (isResized(pod, granted))
    return { pod: withResources(pod, allOf(granted), granted.spec.resources), resize: { ...resize, wanted: pod } };
  const { wanted: _wanted, pending: _pending, ...rest } = resize ?? {};
  return resize ? { pod, resize: rest } : { pod };
}

/** The same for a kubelet that has just started: the pod's status says what was granted before. */
export function desiredResourcesAtStart(pod: Pod): Pick<PodWorker, 'pod' | 'resize'> {
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  if ((pod.metadata.generation ?? 1) === 1) return { pod };
  const granted = withResources(pod, [...initContainerStatuses, ...containerStatuses], grantedAsWhole(pod));
  return isResized(pod, granted) ? { pod: granted, resize: { wanted: pod } } : { pod };
}

function grantedAsWhole({ metadata, spec, status }: Pod): ResourceRequirements | undefined {
  const isPending = conditionOf(status?.conditions ?? [], 'PodResizePending') !== undefined;
  const isUnseen = status?.observedGeneration !== metadata.generation;
  return spec.resources && (isPending || isUnseen) ? (status?.resources ?? spec.resources) : spec.resources;
}

/** Adds what the pod as a whole was granted, and what it has. Source: kubelet_pods.go (getEffectiveAllocatedResources) */
export function reportPodResources(status: PodStatus, { pod, resize, status: old }: PodWorker): void {
  const isKnown = !resize && old.observedGeneration === pod.metadata.generation && !isResizing(old);
  const granted = (isKnown && old.resources) || totalsOf(pod);
  status.resources = resize?.actual ? totalsOf(resize.actual) : granted;
  if (granted.requests) status.allocatedResources = granted.requests;
}

const isResizing = ({ conditions = [] }: PodStatus): boolean =>
  conditionOf(conditions, 'PodResizeInProgress') !== undefined;

function totalsOf({ spec }: Pod): ResourceRequirements {
  const totals: ResourceRequirements = {};
  for (const side of ['limits', 'requests'] as const) {
    const total = { ...containersTotal(spec, side), ...spec.resources?.[side] };
    for (const name in spec.overhead)
      if (side === 'requests' || name in total) total[name] = addQuantities(total[name], spec.overhead[name]);
    if (Object.keys(total).length > 0) totals[side] = total;
  }
  return sharedTotals('', totals);
}

const sharedTotals = sharingEqual<ResourceRequirements>();

/** Before a sync: ends a resize that is through, and grants one that fits. Source: pkg/kubelet/allocation/allocation_manager.go */
export function allocate(k: Kubelet, worker: PodWorker): PodWorker {
  if (!worker.resize) return worker;
  const { wanted, pending: before, ...progress } = worker.resize;
  const isThrough = progress.isApplied && progress.error === undefined;
  if (isThrough) report(k, worker.pod, 'Completed');
  const rest: Resize = isThrough ? {} : progress;
  if (wanted === undefined) return update(k, worker, { resize: rest.actual ? rest : null });
  const pending = shortageFor(k, worker.pod, wanted);
  if (pending !== undefined) {
    if (pending.message !== before?.message) report(k, wanted, pending.reason, pending.message);
    return update(k, worker, { resize: { ...rest, wanted, pending } });
  }
  release(k, worker);
  reserve(k, wanted);
  report(k, wanted, 'Started');
  return update(k, worker, { pod: wanted, resize: { actual: rest.actual ?? worker.pod } });
}

function shortageFor({ state }: Kubelet, granted: Pod, wanted: Pod): Resize['pending'] {
  const { cpu, memory } = machineResources(state.config).allocatable;
  const capacities = { memoryBytes: bytes(memory), cpuMillis: cpuMillis(cpu) };
  for (const [name, field] of [
    ['memory', 'memoryBytes'],
    ['cpu', 'cpuMillis'],
  ] as const) {
    const requested = podRequests(wanted)[field];
    const capacity = capacities[field];
    const used = (state.sums.get('node') ?? NO_SUM)[field] - podRequests(granted)[field];
    const asked = `${name}, requested: ${requested}`;
    if (requested > capacity)
      return { reason: 'Infeasible', message: `Node didn't have enough capacity: ${asked}, capacity: ${capacity}` };
    if (used + requested > capacity)
      return {
        reason: 'Deferred',
        message: `Node didn't have enough resource: ${asked}, used: ${used}, capacity: ${capacity}`,
      };
  }
  return undefined;
}

/** Source: pkg/kubelet/events/resize.go */
function report(k: Kubelet, pod: Pod, what: string, error?: string): void {
  const summary = (list?: readonly Container[]) =>
    list?.map(({ name, resources }) => ({ name, resources: JSON.parse(goJson(resources ?? {})) }));
  const { initContainers, containers } = pod.spec;
  const text = JSON.stringify({
    initContainers: summary(initContainers),
    containers: summary(containers),
    generation: pod.metadata.generation,
    error,
  });
  const word = what === 'Deferred' || what === 'Infeasible' ? what : what.toLowerCase();
  podEvent(k, pod, error ? 'Warning' : 'Normal', `Resize${what}`, `Pod resize ${word}: ${text}`);
}

/** Whether a container takes what was granted only by a restart, as its `resizePolicy` says. */
export function restartsForResize(
  { pod, resize }: PodWorker,
  { name, resources, resizePolicy = [] }: Container,
): boolean {
  if (!resize?.actual || resize.isApplied) return false;
  const old = containerOf(resize.actual, name)?.resources;
  const oldLimits = { ...resize.actual.spec.resources?.limits, ...old?.limits };
  const limits = { ...pod.spec.resources?.limits, ...resources?.limits };
  return resizePolicy.some(
    ({ resourceName: what, restartPolicy }) =>
      restartPolicy === 'RestartContainer' &&
      (old?.requests?.[what] !== resources?.requests?.[what] || oldLimits[what] !== limits[what]),
  );
}

/** Tells the runtime what was granted. Source: pkg/kubelet/kuberuntime/kuberuntime_manager.go (doPodResizeAction) */
export function actuate(k: Kubelet, worker: PodWorker): PodWorker {
  const { resize, uid, runs } = worker;
  if (!resize?.actual || resize.isApplied) return worker;
  const whole = differsAsWhole(worker.pod, resize.actual) && { pod: cgroupOf(worker.pod.spec, worker.pod) };
  for (const container of allOf(worker.pod)) {
    const run = runs[container.name];
    if (
      run?.state !== 'RUNNING' ||
      !(whole || differs(container, resize.actual)) ||
      restartsForResize(worker, container)
    )
      continue;
    const request = {
      type: 'updateContainerResources',
      containerId: run.id,
      linux: cgroupOf(container, worker.pod),
      ...whole,
    } as const;
    callRuntime<UpdateContainerResources>(k, request, { uid, container: container.name });
  }
  syncAtRelist(k, uid);
  return update(k, worker, { resize: { ...resize, isApplied: true } });
}

/** A container's resources as the runtime takes them. Without a limit of its own it has that of the whole pod. */
export const cgroupOf = ({ resources }: Pick<Container, 'resources'>, { spec }: Pod) => ({
  cpuRequestMillis: cpuMillis(resources?.requests?.cpu),
  cpuLimitMillis: cpuMillis(resources?.limits?.cpu ?? spec.resources?.limits?.cpu),
  memoryRequestBytes: bytes(resources?.requests?.memory),
  memoryLimitBytes: bytes(resources?.limits?.memory ?? spec.resources?.limits?.memory),
});

/** A resize that the runtime refuses stays in progress, until another one is asked for. */
export function resizeAnswered(k: Kubelet, worker: PodWorker, error: string | undefined): void {
  if (error === undefined || !worker.resize) return;
  report(k, worker.pod, 'Error', error);
  update(k, worker, { resize: { ...worker.resize, error } });
}

/** The conditions by which a resize shows. */
export function resizeConditions({ resize, pod, status }: PodWorker, now: string): PodCondition[] {
  const { pending, actual, error } = resize ?? {};
  const wanted = [
    ...(pending ? [{ type: 'PodResizePending', ...pending }] : []),
    ...(actual ? [{ type: 'PodResizeInProgress', ...(error && { reason: 'Error', message: error }) }] : []),
  ];
  return wanted.map((one) =>
    keepOrMake({ ...one, status: 'True' }, status.conditions ?? [], pod.metadata.generation, now),
  );
}

/** Whether a stored condition is of a resize that is over. */
export const isResizeOver = (type: string, wanted: readonly PodCondition[]): boolean =>
  type.startsWith('PodResize') && conditionOf(wanted, type) === undefined;
