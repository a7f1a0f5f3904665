/** How the autoscaler explains itself: its log, and the ConfigMap with its status. */

import { goYaml } from '../../../../model/api/go-yaml.ts';
import type { NodeVerdict } from '../../../../words/cloud-facts.ts';
import { creating, replacing } from '../../../api/client/writes.ts';
import { toRFC3339 } from '../../../api/time.ts';
import type { ControllerContext } from '../controller.ts';
import { type Group, isBackedOff, isHealthy, type Scan, upcomingIn } from './groups.ts';
import type { AutoscalerState } from './state.ts';

const STATUS = { name: 'cluster-autoscaler-status', namespace: 'kube-system' };

/** `place` is the file and line in upstream's source. */
export const info = (context: ControllerContext, place: string, text: string): void =>
  context.print(`{klog} ${place}] ${text}`);

export const warn = (context: ControllerContext, place: string, text: string): void =>
  context.print(`{klogWarning} ${place}] ${text}`);

export function statusEvent(
  context: ControllerContext,
  type: 'Normal' | 'Warning',
  reason: string,
  text: string,
): void {
  const status = context.store('configmaps').get(`${STATUS.namespace}/${STATUS.name}`);
  if (status) context.event(status, type, reason, text);
}

/** Upstream logs this at every scan, and the model when it changes. */
export function reportVerdict(context: ControllerContext, node: string, verdict: NodeVerdict): void {
  const line = lineOf(node, verdict);
  if (line) info(context, ...line);
  if (verdict.pod !== undefined) context.announce({ say: 'node-stays', node, verdict });
}

function lineOf(node: string, verdict: NodeVerdict): [place: string, text: string] | undefined {
  const { because, pod = '', resource, percent } = verdict;
  const name = pod.slice(pod.indexOf('/') + 1);
  const blocked = (why: string): [string, string] => ['cluster.go:147', `Node ${node} cannot be removed: ${why}`];
  switch (because) {
    case 'minimum':
      return ['nodes.go:340', `Skipping ${node} - node group min size reached`];
    case 'disabled':
      return ['eligibility.go:119', `Skipping ${node} from delete consideration - the node is marked as no scale down`];
    case 'busy':
      return [
        'eligibility.go:163',
        `Node ${node} unremovable: ${resource} requested (${percent}% of allocatable) is above the scale-down utilization threshold`,
      ];
    case 'not-replicated':
      return blocked(`${pod} is not replicated`);
    case 'system-pod':
      return blocked(`non-daemonset, non-mirrored, non-pdb-assigned kube-system pod present: ${name}`);
    case 'not-safe-to-evict':
      return blocked(`pod annotated as not safe to evict present: ${name}`);
    case 'local-storage':
      return blocked(`pod with local storage present: ${name}`);
    case 'budget':
      return blocked(`not enough pod disruption budget to move ${pod}`);
    case 'no-place':
      return ['cluster.go:158', `Node ${node} is not suitable for removal: no place for ${pod}`];
    case 'unneeded':
      return ['cluster.go:161', `Node ${node} may be removed`];
    default:
      return undefined;
  }
}

/** Upstream writes it at every scan, and the model when it changes. Source: cluster-autoscaler/clusterstate/api/types.go */
export function writeStatus(scan: Scan, isClusterHealthy: boolean): void {
  const { state, context, groups } = scan;
  const { nodeCounts: _ofGroups, ...wide } = conditionsOf(scan, groups);
  const status = {
    autoscalerStatus: 'Running',
    clusterWide: { health: { status: isClusterHealthy ? 'Healthy' : 'Unhealthy' }, ...wide },
    nodeGroups: groups.map((group) => {
      const { name, machines, min, max, unready } = group;
      const { nodeCounts, ...conditions } = conditionsOf(scan, [group]);
      const sizes = { cloudProviderTarget: machines.length, minSize: min, maxSize: max };
      const health = isHealthy(unready.length, machines.length) ? 'Healthy' : 'Unhealthy';
      return { name, health: { status: health, nodeCounts, ...sizes }, ...conditions };
    }),
  };
  publish(state, status, context);
}

export const writeFirstStatus = (state: AutoscalerState, context: ControllerContext): void =>
  publish(state, { autoscalerStatus: 'Initializing' }, context);

function publish(state: AutoscalerState, status: object, context: ControllerContext): void {
  const text = JSON.stringify(status);
  const exists = context.store('configmaps').has(`${STATUS.namespace}/${STATUS.name}`);
  if (text === state.status && exists) return;
  state.status = text;
  const data = { status: goYaml({ time: toRFC3339(context.wallNow), ...status }, { sortKeys: false }) };
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: STATUS, data };
  context.call(exists ? replacing(object) : creating(object), ['status'], { periodic: true });
}

function conditionsOf(scan: Scan, groups: readonly Group[]): Record<'nodeCounts' | 'scaleUp' | 'scaleDown', object> {
  const sum = (count: (group: Group) => number): number => groups.reduce((all, group) => all + count(group), 0);
  const isUnneeded = (name: string): boolean => scan.state.judged.get(name)?.verdict.because === 'unneeded';
  const ready = sum((group) => group.ready.length);
  const unready = sum((group) => group.unready.length);
  const notStarted = sum((group) => group.starting.length);
  const candidates = sum(({ machines }) => machines.filter(isUnneeded).length);
  const isWaiting = groups.length === 1 && groups.every((group) => isBackedOff(scan, group));
  return {
    nodeCounts: {
      registered: { total: ready + unready + notStarted, ready, notStarted, unready: { total: unready } },
      longUnregistered: sum(({ overdue }) => overdue.length),
      unregistered: sum(({ unregistered }) => unregistered.length),
    },
    scaleUp: { status: isWaiting ? 'Backoff' : sum(upcomingIn) > 0 ? 'InProgress' : 'NoActivity' },
    scaleDown: candidates > 0 ? { status: 'CandidatesPresent', candidates } : { status: 'NoCandidates' },
  };
}
