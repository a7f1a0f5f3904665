/** How each kind of failure is caused, and when it has run its course. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { hasCondition } from '../../model/api/conditions.ts';
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import type { DrillFailure, FailureKind } from '../../model/drill/survey.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { Act } from '../../model/protocol/act.ts';
import { sh } from '../../model/text/shell-word.ts';
import { podsByWorkload } from './workloads.ts';

export interface Course {
  readonly acts: readonly Act[];
  /** The nodes whose pods it takes away. */
  readonly nodes: readonly string[];
  /** The pods that have yet to go, if it is a drain or a rollout. */
  leftOver(): readonly Pod[];
  /** Whether Kubernetes has done what it does about it, apart from starting new pods. */
  isOver(): boolean;
}

const API_SERVER_STOP_MS = 60_000;
/** Clients that have lost their watches come back within this time. */
const RECONNECT_MS = 10_000;

export const zoneOf = (cluster: SimulatedCluster, { metadata }: Node): string | undefined =>
  (cluster.kernel.machines.get(metadata.name)?.config as { zone?: string } | undefined)?.zone;

export const courseOf = (cluster: SimulatedCluster, { kind, target }: DrillFailure): Course =>
  COURSES[kind](cluster, target);

const COURSES: Readonly<Record<FailureKind, (cluster: SimulatedCluster, target: string) => Course>> = {
  node: (cluster, target) => powerLoss(cluster, 'node-power-off', target, [target]),
  zone(cluster, target) {
    const nodes = (cluster.list('Node') as Node[]).filter((node) => zoneOf(cluster, node) === target);
    return powerLoss(
      cluster,
      'zone-outage',
      target,
      nodes.map(({ metadata }) => metadata.name),
    );
  },
  drain(cluster, node) {
    const text = sh`ORRERY_EVICT=oldest-first kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --force\n`;
    const isEvicted = (pod: Pod): boolean =>
      pod.spec.nodeName === node && !/^(DaemonSet|Node)$/.test(controllerOf(pod)?.kind ?? '');
    const pods = (cluster.list('Pod') as Pod[]).filter(isEvicted);
    return { acts: [{ act: 'type', terminal: 'drill', text }], nodes: [node], ...removalOf(cluster, pods) };
  },
  rollout(cluster, workload) {
    const ref = splitKey(workload);
    const annotations = { 'kubectl.kubernetes.io/restartedAt': `drill at ${cluster.now / 1000} s` };
    const patch = { spec: { template: { metadata: { annotations } } } };
    const line = sh`kubectl rollout restart ${ref.kind.toLowerCase()}/${ref.name} -n ${ref.namespace}`;
    const pods = podsByWorkload(cluster).get(workload) ?? [];
    return { acts: [{ act: 'patch', ref, type: 'strategic', patch, line }], nodes: [], ...removalOf(cluster, pods) };
  },
  'api-server'(cluster) {
    const servers = [...cluster.kernel.processes.values()].filter(({ component }) => component === 'apiserver');
    const end = cluster.now + API_SERVER_STOP_MS + RECONNECT_MS;
    return {
      acts: servers.map(({ address: target }) => ({
        act: 'inject',
        fault: { kind: 'component-crash', target, forMs: API_SERVER_STOP_MS },
      })),
      nodes: [],
      leftOver: () => [],
      isOver: () => cluster.now >= end,
    };
  },
};

function powerLoss(cluster: SimulatedCluster, kind: string, target: string, nodes: readonly string[]): Course {
  const isNoticed = (name: string): boolean =>
    !hasCondition(cluster.get('Node', '', name) as Node | undefined, 'Ready');
  return {
    acts: [{ act: 'inject', fault: { kind, target } }],
    nodes,
    leftOver: () => [],
    isOver: () => nodes.every(isNoticed),
  };
}

function removalOf(cluster: SimulatedCluster, pods: readonly Pod[]): Pick<Course, 'leftOver' | 'isOver'> {
  const leftOver = (): Pod[] =>
    pods.filter(
      ({ metadata: { namespace = '', name, uid } }) => cluster.get('Pod', namespace, name)?.metadata.uid === uid,
    );
  return { leftOver, isOver: () => leftOver().length === 0 };
}
