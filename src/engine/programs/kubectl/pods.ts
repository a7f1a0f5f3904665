import type { Container, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { selectorOf, selectorText } from '../../../model/api/selectors.ts';
import { type Run, sleep } from '../laptop/program.ts';
import { at } from './describe/at.ts';
import { wrong } from './failure.ts';
import { type Found, objectsFound } from './found.ts';
import type { Kubectl } from './kubectl.ts';

const POLL_MS = 500;
export const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/** The one object that a command line names; a name alone is that of a pod. */
export function* oneNamed(kubectl: Kubectl, args: readonly string[]): Run<Found> {
  const words = args.length === 1 && !args[0]?.includes('/') ? ['pods', ...args] : args;
  const { list, failure } = yield* objectsFound(kubectl, words);
  if (failure !== undefined) throw failure;
  return list[0] as Found;
}

/**
 * Pods of a workload or Service, the best one first; waits for the first one to appear.
 * Source: staging/src/k8s.io/kubectl/pkg/polymorphichelpers/helpers.go (GetPodList)
 */
export function* podsOf(kubectl: Kubectl, { object, namespace }: Found, restartsFirst: boolean): Run<readonly Pod[]> {
  if (object.kind === 'Pod') return [object as unknown as Pod];
  const labelSelector = podSelectorOf(object);
  const until = kubectl.invocation.now() + (kubectl.flags.duration('pod-running-timeout') ?? 0);
  const path = `/api/v1/namespaces/${namespace}/pods`;
  for (;;) {
    const { items } = yield* kubectl.get<{ items: readonly Pod[] }>(path, { labelSelector });
    if (items.length > 0) return [...items].sort((a, b) => compare(a, b, restartsFirst));
    if (kubectl.invocation.now() >= until) throw wrong('timed out waiting for the condition');
    yield* sleep(kubectl.invocation, POLL_MS);
  }
}

export function podSelectorOf(object: KubernetesObject): string {
  const selector = at<Record<string, string>>(object, 'spec.selector');
  if (selector === undefined)
    throw wrong(`cannot get the logs from ${object.kind}: selector for ${object.kind} not implemented`);
  const isPlain = object.kind === 'Service' || object.kind === 'ReplicationController';
  return selectorText(selectorOf(isPlain ? { matchLabels: selector } : selector));
}

const PHASES: Readonly<Record<string, number>> = { Running: 0, Unknown: 1, Pending: 2 };

/** Source: staging/src/k8s.io/kubectl/pkg/util/podutils/podutils.go (ByLogging, ActivePods) */
function compare(a: Pod, b: Pod, restartsFirst: boolean): number {
  const ranks = [a, b].map(({ spec, status, metadata }) => {
    const ready = status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'True');
    const restarts = Math.max(0, ...(status?.containerStatuses ?? []).map(({ restartCount }) => restartCount ?? 0));
    return [
      spec.nodeName ? 0 : 1,
      PHASES[status?.phase ?? ''] ?? 0,
      ready ? 0 : 1,
      // Only for logs may a terminating pod come first.
      !restartsFirst && metadata.deletionTimestamp !== undefined ? 1 : 0,
      ready?.lastTransitionTime ?? '',
      restartsFirst ? -restarts : restarts,
      metadata.creationTimestamp ?? '',
    ];
  });
  const [first = [], second = []] = ranks;
  for (const [i, rank] of first.entries()) {
    const other = second[i] as typeof rank;
    if (rank !== other) return rank < other ? -1 : 1;
  }
  return 0;
}

export interface PodContainer {
  readonly container: Container;
  readonly kind: 'containers' | 'initContainers' | 'ephemeralContainers';
}

/** All containers of a pod in the order in which their logs are printed. */
export function containersOf({ spec }: Pod): readonly PodContainer[] {
  const named = (kind: PodContainer['kind'], list: readonly unknown[] = []): PodContainer[] =>
    list.map((container) => ({ container: container as Container, kind }));
  return [
    ...named('initContainers', spec.initContainers),
    ...named('containers', spec.containers),
    ...named('ephemeralContainers', spec.ephemeralContainers),
  ];
}

const SUFFIXES = { containers: '', ephemeralContainers: ' (ephem)', initContainers: ' (init)' } as const;

/**
 * The container that a command means when none is named. If there are several, `tell` gets a notice.
 * Source: staging/src/k8s.io/kubectl/pkg/cmd/util/podcmd/podcmd.go
 */
export function defaultContainer(pod: Pod, tell: (text: string) => void): PodContainer {
  const all = containersOf(pod);
  const preferred = pod.metadata.annotations?.[DEFAULT_CONTAINER];
  const chosen = all.find(({ container }) => container.name === preferred);
  if (chosen !== undefined) return chosen;
  const first = all.find(({ kind }) => kind === 'containers') as PodContainer;
  if (all.length > 1)
    tell(`Defaulted container ${JSON.stringify(first.container.name)} out of: ${containerNames(pod)}\n`);
  return first;
}

/** The message for a container that the pod does not have. */
export function invalidContainer(kubectl: Kubectl, pod: Pod, name: string): string {
  const choices = kubectl.has('KubectlContainerNames') ? ` out of: ${containerNames(pod)}` : '';
  return `container ${name} is not valid for pod ${pod.metadata.name}${choices}`;
}

const containerNames = ({ spec }: Pod): string =>
  (['containers', 'ephemeralContainers', 'initContainers'] as const)
    .flatMap((kind) => spec[kind]?.map(({ name }) => name + SUFFIXES[kind]) ?? [])
    .join(', ');
