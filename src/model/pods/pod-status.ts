import { hasCondition } from '../api/conditions.ts';
import type { ContainerState, ContainerStatus, Pod } from '../api/generated/types.ts';
import { onceForEach } from '../once-for-each.ts';

export interface PodSummary {
  /** What `kubectl get pods` prints in its STATUS column. */
  readonly text: string;
  readonly ready: number;
  /** Sidecars count as containers. */
  readonly containers: number;
  readonly restarts: number;
  /** The containers whose restarts are counted. */
  readonly counted: readonly ContainerStatus[];
}

/** How a pod is drawn. Each has a shape of its own; colour only repeats it. */
export type PodLook =
  | 'pending'
  | 'pulling'
  | 'starting'
  | 'running'
  | 'not-ready'
  | 'crash-loop'
  | 'terminating'
  | 'unknown'
  | 'succeeded'
  | 'failed';

export interface PodState extends PodSummary {
  readonly look: PodLook;
}

/** Reasons of a waiting container whose image cannot be had. */
export const IMAGE_FAILURES: ReadonlySet<string> = new Set([
  'ErrImagePull',
  'ImagePullBackOff',
  'InvalidImageName',
  'ErrImageNeverPull',
]);

/** Reasons of a waiting container that could not be created or started. */
export const START_FAILURES: ReadonlySet<string> = new Set([
  'CreateContainerConfigError',
  'CreateContainerError',
  'RunContainerError',
  'StartError',
]);

/** Reasons of a waiting container that say that it was tried and went wrong. */
const FAILING = new Set(['CrashLoopBackOff', ...IMAGE_FAILURES, ...START_FAILURES]);

/** What kubectl says of a pod, and how to draw it. The same pod object always gives the same result object. */
export const podState = onceForEach((pod: Pod): PodState => {
  const summary = summarizePod(pod);
  return { ...summary, look: lookOf(pod, summary.text) };
});

/**
 * The columns READY, STATUS and RESTARTS of `kubectl get pods`.
 * Source: pkg/printers/internalversion/printers.go, printPod
 */
export function summarizePod(pod: Pod): PodSummary {
  const status = pod.status ?? {};
  const sidecars = new Set<string>();
  for (const container of pod.spec.initContainers ?? []) {
    if (container.restartPolicy === 'Always') sidecars.add(container.name);
  }
  let text: string = status.reason || status.phase || '';
  for (const condition of status.conditions ?? []) {
    if (condition.type === 'PodScheduled' && condition.reason === 'SchedulingGated') text = 'SchedulingGated';
  }

  let ready = 0;
  const inits: ContainerStatus[] = [];
  const longRunning: ContainerStatus[] = [];
  let initializing = false;
  for (const [i, container] of (status.initContainerStatuses ?? []).entries()) {
    inits.push(container);
    const isSidecar = sidecars.has(container.name);
    if (isSidecar) longRunning.push(container);
    if (container.state?.terminated?.exitCode === 0) continue;
    if (isSidecar && container.started) {
      if (container.ready) ready++;
      continue;
    }
    text = `Init:${initText(container, i, pod.spec.initContainers?.length ?? 0)}`;
    initializing = true;
    break;
  }

  let counted = inits;
  if (!initializing || hasCondition(pod, 'Initialized')) {
    counted = longRunning;
    let running = false;
    let failure: string | undefined;
    for (const container of [...(status.containerStatuses ?? [])].reverse()) {
      counted.push(container);
      const state = container.state;
      if (state?.waiting?.reason) text = state.waiting.reason;
      else if (state?.terminated) {
        text = terminatedText(state.terminated);
        if (state.terminated.exitCode !== 0) failure = text;
      } else if (container.ready && state?.running) {
        running = true;
        ready++;
      }
    }
    if (text === 'Completed')
      text = running && hasCondition(pod, 'Ready') ? 'Running' : (failure ?? (running ? 'NotReady' : text));
  }
  if (pod.metadata.deletionTimestamp !== undefined) {
    if (status.reason === 'NodeLost') text = 'Unknown';
    else if (status.phase !== 'Succeeded' && status.phase !== 'Failed') text = 'Terminating';
  }
  const restarts = counted.reduce((sum, { restartCount }) => sum + restartCount, 0);
  return { text, ready, containers: pod.spec.containers.length + sidecars.size, restarts, counted };
}

function lookOf(pod: Pod, text: string): PodLook {
  const { status, spec, metadata } = pod;
  const statuses = status?.containerStatuses ?? [];
  const phase = status?.phase ?? 'Pending';
  if (phase === 'Unknown' || status?.reason === 'NodeLost') return 'unknown';
  if (phase === 'Succeeded') return 'succeeded';
  if (phase === 'Failed') return 'failed';
  if (metadata.deletionTimestamp !== undefined) return 'terminating';
  const all = [...(status?.initContainerStatuses ?? []), ...statuses];
  if (all.some(({ state }) => FAILING.has(state?.waiting?.reason ?? ''))) return 'crash-loop';
  if (phase === 'Pending') return spec.nodeName === undefined || text === 'Pending' ? 'pending' : 'starting';
  if (statuses.some(({ state }) => state?.terminated !== undefined && state.terminated.exitCode !== 0))
    return 'crash-loop';
  return hasCondition(pod, 'Ready') ? 'running' : 'not-ready';
}

function initText(container: ContainerStatus, index: number, total: number): string {
  const { terminated, waiting } = container.state ?? {};
  if (terminated) return terminatedText(terminated);
  if (waiting?.reason && waiting.reason !== 'PodInitializing') return waiting.reason;
  return `${index}/${total}`;
}

function terminatedText(terminated: NonNullable<ContainerState['terminated']>): string {
  if (terminated.reason) return terminated.reason;
  return terminated.signal ? `Signal:${terminated.signal}` : `ExitCode:${terminated.exitCode}`;
}

export const hasEnded = ({ status }: Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';

export const statusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/** The scheduler's event keeps its first message when it is repeated, but the condition is up to date. */
export const whyUnschedulable = (pod: Pick<Pod, 'status'>): string | undefined =>
  pod.status?.conditions?.find(({ reason }) => reason === 'Unschedulable')?.message;
