/** The node groups, with the state of their nodes. Source: cluster-autoscaler/clusterstate/clusterstate.go */

import type { Node } from '../../../../model/api/generated/types.ts';
import type { NodeGroup } from '../../../../model/views/cloud.ts';
import { UNINITIALIZED } from '../../../api/client/cloud-api.ts';
import { fromRFC3339 } from '../../../api/time.ts';
import type { ControllerContext } from '../controller.ts';
import { NOT_READY, readyStatus } from '../node-lifecycle/taints.ts';
import type { GroupLimits, Settings } from './settings.ts';
import { type AutoscalerState, keepOnly } from './state.ts';

const STARTUP_MS = 900_000;
const FIRST_BACKOFF_MS = 300_000;
const LONGEST_BACKOFF_MS = 1_800_000;
const BACKOFF_RESET_MS = 10_800_000;
const OK_UNREADY_COUNT = 3;
const MOST_UNREADY_SHARE = 0.45;
const UNREADY_TAINTS = [
  NOT_READY,
  UNINITIALIZED,
  'node.kubernetes.io/disk-pressure',
  'node.kubernetes.io/network-unavailable',
];

export interface Group extends NodeGroup, GroupLimits {
  readonly ready: readonly Node[];
  readonly unready: readonly Node[];
  /** Young nodes that are not ready yet. */
  readonly starting: readonly Node[];
  /** Machines without a Node, which may still get one. */
  readonly unregistered: readonly string[];
  /** Machines that have had no Node for longer than `--max-node-provision-time`. */
  readonly overdue: readonly string[];
}

/** What all steps of one scan work with. */
export interface Scan {
  readonly state: AutoscalerState;
  readonly settings: Settings;
  readonly context: ControllerContext;
  readonly groups: readonly Group[];
}

export const isReady = (node: Node): boolean =>
  readyStatus(node) === 'True' && !node.spec.taints?.some(({ key }) => UNREADY_TAINTS.includes(key));

/** Unlike upstream, a node that has fallen silent does not count as starting, because every node of a new model is young. */
const isStarting = (node: Node, now: number): boolean =>
  !isReady(node) &&
  readyStatus(node) !== 'Unknown' &&
  now < fromRFC3339(node.metadata.creationTimestamp ?? '') + STARTUP_MS;

/** Those of the cloud's groups that `--nodes` names. */
export function groupsOf(listed: readonly NodeGroup[], { state, settings, context }: Omit<Scan, 'groups'>): Group[] {
  const nodes = context.store<Node>('nodes');
  const nodeless = listed.flatMap(({ machines }) => machines.filter((name) => !nodes.has(name)));
  keepOnly(state.unregistered, nodeless);
  for (const name of nodeless) if (!state.unregistered.has(name)) state.unregistered.set(name, context.now);
  const isOverdue = (name: string): boolean => context.now - (state.unregistered.get(name) ?? 0) > settings.provisionMs;
  return listed.flatMap((group) => {
    const limits = settings.groups.findLast(({ name }) => name === group.name);
    if (limits === undefined) return [];
    const own = group.machines.flatMap((name) => nodes.get(name) ?? []);
    const missing = group.machines.filter((name) => !nodes.has(name));
    return {
      ...group,
      ...limits,
      ready: own.filter(isReady),
      unready: own.filter((node) => !isReady(node) && !isStarting(node, context.wallNow)),
      starting: own.filter((node) => isStarting(node, context.wallNow)),
      unregistered: missing.filter((name) => !isOverdue(name)),
      overdue: missing.filter(isOverdue),
    };
  });
}

export const upcomingIn = ({ starting, unregistered }: Group): number => starting.length + unregistered.length;

/** With too many unready nodes, something else is wrong, and more nodes would not help. */
export const isHealthy = (unready: number, all: number): boolean =>
  unready <= OK_UNREADY_COUNT || unready <= MOST_UNREADY_SHARE * all;

export const isBackedOff = ({ state, context }: Scan, { name }: Group): boolean =>
  context.now < (state.backoffs.get(name)?.until ?? Number.NEGATIVE_INFINITY);

export function backOff({ backoffs }: AutoscalerState, group: string, now: number): void {
  const last = backoffs.get(group);
  if (last !== undefined && now < last.until) return;
  const isRepeated = last !== undefined && now < last.until + BACKOFF_RESET_MS;
  const ms = isRepeated ? Math.min(2 * last.ms, LONGEST_BACKOFF_MS) : FIRST_BACKOFF_MS;
  backoffs.set(group, { until: now + ms, ms });
}
