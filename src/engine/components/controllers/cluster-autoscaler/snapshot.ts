/** The cluster as it will be when what is under way has happened. Source: cluster-autoscaler/core/static_autoscaler.go */

import type { DaemonSet, Node, Pod } from '../../../../model/api/generated/types.ts';
import { controllerOf, controllerReference } from '../../../../model/api/object.ts';
import { hasEnded } from '../../../../model/pods/pod-status.ts';
import { Simulation } from '../../../scheduling/simulation.ts';
import { type Group, type Scan, upcomingIn } from './groups.ts';
import { isTemporaryTaint } from './taints.ts';

const HOSTNAME = 'kubernetes.io/hostname';

export interface Snapshot {
  readonly simulation: Simulation;
  /** The names of its nodes, with those that are still to come. */
  readonly nodes: readonly string[];
  /** The pods that fit on none of them, the most important first. */
  readonly unplaced: readonly Pod[];
}

export const needsRoom = ({ settings }: Scan, pod: Pod): boolean =>
  !hasEnded(pod) && (pod.spec.priority ?? 0) >= settings.expendableBelow;

/** Such a pod belongs to its node, so it neither needs a new node nor moves to another. */
export const belongsToNode = (pod: Pod): boolean =>
  isDaemon(pod) || pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;

export const isDaemon = (pod: Pod): boolean =>
  controllerOf(pod)?.kind === 'DaemonSet' ||
  pod.metadata.annotations?.['cluster-autoscaler.kubernetes.io/daemonset-pod'] === 'true';

export const isUnschedulable = ({ metadata, spec, status }: Pod): boolean =>
  !spec.nodeName &&
  metadata.deletionTimestamp === undefined &&
  status?.conditions?.some(({ type, reason }) => type === 'PodScheduled' && reason === 'Unschedulable') === true;

export function snapshotOf(scan: Scan): Snapshot {
  const { context, groups } = scan;
  const storage = [
    ...context.store('persistentvolumeclaims').values(),
    ...context.store('persistentvolumes').values(),
    ...context.store('storageclasses').values(),
  ];
  const simulation = new Simulation(context.store('namespaces').values(), storage, context.version);
  const starting = new Set(groups.flatMap((group) => group.starting));
  const present = [...context.store<Node>('nodes').values()].filter((node) => !starting.has(node));
  for (const node of present) simulation.addNode(node);

  const waiting: Pod[] = [];
  for (const pod of context.store<Pod>('pods').values()) {
    if (!needsRoom(scan, pod)) continue;
    // A pod that is preempting others will get their place.
    const node = pod.spec.nodeName || pod.status?.nominatedNodeName;
    if (node) simulation.place(pod, node);
    else if (isUnschedulable(pod) && !belongsToNode(pod)) waiting.push(pod);
  }

  const upcoming = groups.flatMap((group) =>
    Array.from({ length: upcomingIn(group) }, (_, i) => addNodeOf(scan, simulation, group, `upcoming-${i}`)),
  );
  const nodes = [...present, ...upcoming].map(({ metadata }) => metadata.name);
  const unplaced = waiting
    .toSorted((a, b) => (b.spec.priority ?? 0) - (a.spec.priority ?? 0))
    .filter((pod) => !simulation.placeOnAny(pod, nodes));
  return { simulation, nodes, unplaced };
}

/** Adds what a new node of the group would be, with the pods that DaemonSets would put on it. */
export function addNodeOf({ context }: Scan, simulation: Simulation, group: Group, suffix: string): Node {
  const name = `template-node-for-${group.name}-${suffix}`;
  const node = templateOf(group, name);
  simulation.addNode(node);
  for (const set of context.store<DaemonSet>('daemonsets').values()) {
    const { metadata, spec } = set.spec.template;
    const own = { name: `${set.metadata.name}-${name}`, namespace: set.metadata.namespace };
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      spec,
      metadata: { ...metadata, ...own, ownerReferences: [controllerReference(set)] },
    };
    simulation.placeOnAny(pod as Pod, [name]);
  }
  return node;
}

/**
 * A new node is expected to be like a healthy one of its group, also in labels that somebody has added by hand. Only
 * for a group without one does the cloud's description count.
 */
function templateOf({ ready, template }: Group, name: string): Node {
  const model = ready.find(({ spec }) => !spec.unschedulable);
  const { labels, taints, allocatable } = model
    ? { labels: model.metadata.labels, taints: model.spec.taints, allocatable: model.status?.allocatable }
    : template;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { ...labels, [HOSTNAME]: name } },
    spec: { taints: taints?.filter(({ key }) => !isTemporaryTaint(key)) },
    status: { allocatable, declaredFeatures: model?.status?.declaredFeatures },
  };
}
