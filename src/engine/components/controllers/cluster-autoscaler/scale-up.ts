/** Finds the node group whose new nodes help most. Source: cluster-autoscaler/core/scaleup/orchestrator/orchestrator.go */

import type { Pod } from '../../../../model/api/generated/types.ts';
import { cloudCall, errorOf } from '../../../api/client/cloud-api.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import { durationMs } from '../../../api/go-duration.ts';
import { fromRFC3339 } from '../../../api/time.ts';
import { type Amounts, allocatableOf, requestedBy, type Simulation } from '../../../scheduling/simulation.ts';
import type { ControllerContext } from '../controller.ts';
import { backOff, type Group, isBackedOff, isHealthy, type Scan } from './groups.ts';
import { info, statusEvent, warn } from './report.ts';
import type { Expander, Settings } from './settings.ts';
import { addNodeOf, type Snapshot } from './snapshot.ts';
import { type AutoscalerState, coolDown, keepOnly } from './state.ts';

/** More pods of the same scale-up are probably about to be created. */
const NEW_POD_MS = 2_000;
const GROUP_IS_FULL = 'max node group size reached';
const CLUSTER_IS_FULL = 'max total nodes in cluster reached';
const BACKED_OFF = 'in backoff after failed scale-up';

/** A way to scale up: a number of new nodes in one group, and the pods that they would take. */
interface Option {
  readonly group: Group;
  readonly nodes: number;
  readonly pods: readonly Pod[];
  /** The shares of their CPU and of their memory that would stay free, added up. */
  readonly waste: number;
}

/** An order at the cloud, as its answer needs it. */
export type Order = { group: string; from: number; to: number; max: number; pods: string[] };

/** The lowest wins. Source: cluster-autoscaler/expander */
const COSTS: Readonly<Record<Expander, (option: Option) => number>> = {
  'least-waste': ({ waste }) => waste,
  'least-nodes': ({ nodes }) => nodes,
  'most-pods': ({ pods }) => -pods.length,
  random: () => 0,
};

/** Returns true if nodes were ordered, or may be at the next scan. */
export function scaleUp(scan: Scan, { simulation, nodes, unplaced }: Snapshot): boolean {
  const { state, settings, context, groups } = scan;
  keepOnly(state.unhelped, unplaced.map(uidOf));
  const ageOf = ({ metadata }: Pod): number => context.wallNow - fromRFC3339(metadata.creationTimestamp ?? '');
  const pods = unplaced.filter((pod) => ageOf(pod) >= Math.max(settings.newPodDelayMs, ownDelayMs(pod)));
  if (pods.every((pod) => ageOf(pod) < NEW_POD_MS)) return pods.length > 0;

  const room = settings.maxNodesTotal > 0 ? settings.maxNodesTotal - nodes.length : Number.POSITIVE_INFINITY;
  if (room <= 0) {
    reportUnhelped(scan, new Map(pods.map((pod) => [pod, [CLUSTER_IS_FULL]])));
    return false;
  }
  const refusals = new Map(pods.map((pod): [Pod, string[]] => [pod, []]));
  const helped = new Set<Pod>();
  const options = groups.flatMap((group) => {
    const skipped = whySkipped(scan, group);
    const template = addNodeOf(scan, simulation, group, 'trial');
    const fitting = pods.filter((pod) => {
      const reasons = skipped ? [skipped] : simulation.refusals(pod, template.metadata.name);
      refusals.get(pod)?.push(...reasons);
      return reasons.length === 0;
    });
    simulation.removeNode(template.metadata.name);
    for (const pod of fitting) helped.add(pod);
    const most = Math.min(room, group.max - group.machines.length);
    return fitting.length > 0 ? estimate(scan, simulation, group, fitting, allocatableOf(template), most) : [];
  });
  reportUnhelped(scan, new Map([...refusals].filter(([pod]) => !helped.has(pod))));
  if (options.length > 0) order(scan, bestOf(options, scan));
  return options.length > 0;
}

/** An annotation that is not a duration is ignored. Source: cluster-autoscaler/core/static_autoscaler.go */
const ownDelayMs = ({ metadata }: Pod): number =>
  durationMs(metadata.annotations?.['cluster-autoscaler.kubernetes.io/pod-scale-up-delay'] ?? '') ?? 0;

const uidOf = ({ metadata }: Pod): string => metadata.uid ?? '';

function whySkipped(scan: Scan, group: Group): string | undefined {
  const { machines, max, unready, overdue } = group;
  if (!isHealthy(unready.length + overdue.length, machines.length)) return 'not ready for scale-up';
  if (isBackedOff(scan, group)) return BACKED_OFF;
  return machines.length >= max ? GROUP_IS_FULL : undefined;
}

/** Packs the largest pods first, each on the first new node with room. Source: estimator/binpacking_estimator.go */
function estimate(
  scan: Scan,
  simulation: Simulation,
  group: Group,
  pods: readonly Pod[],
  size: Amounts,
  most: number,
): Option {
  const shareOf = ({ cpu, memory }: Amounts): number => cpu / size.cpu + memory / size.memory;
  const largestFirst = pods.toSorted((a, b) => shareOf(requestedBy([b])) - shareOf(requestedBy([a])));
  const nodes: string[] = [];
  const packed = largestFirst.filter((pod) => {
    if (simulation.placeOnAny(pod, nodes)) return true;
    if (nodes.length >= most) return false;
    const { name } = addNodeOf(scan, simulation, group, `new-${nodes.length}`).metadata;
    const fits = simulation.placeOnAny(pod, [name]);
    if (fits) nodes.push(name);
    else simulation.removeNode(name);
    return fits;
  });
  for (const name of nodes) simulation.removeNode(name);
  return { group, nodes: nodes.length, pods: packed, waste: 2 - shareOf(requestedBy(packed)) / nodes.length };
}

/** Each expander keeps the options that it finds best, and chance decides among the rest. */
function bestOf(options: readonly Option[], { settings, context }: Scan): Option {
  let best = options;
  for (const expander of settings.expanders) {
    const lowest = Math.min(...best.map(COSTS[expander]));
    best = best.filter((option) => COSTS[expander](option) === lowest);
  }
  return best[Math.floor(context.random() * best.length)] as Option;
}

function order({ context }: Scan, { group, nodes, pods }: Option): void {
  const { name, max } = group;
  const from = group.machines.length;
  const to = from + nodes;
  info(context, 'orchestrator.go:187', `Best option to resize: ${name}`);
  info(context, 'orchestrator.go:191', `Estimated ${nodes} nodes needed in ${name}`);
  info(context, 'executor.go:164', `Scale-up: setting group ${name} size to ${to}`);
  const size = `size to ${to} instead of ${from} (max: ${max})`;
  statusEvent(context, 'Normal', 'ScaledUpGroup', `Scale-up: setting group ${name} ${size}`);
  const tag: Order = { group: name, from, to, max, pods: pods.map(objectKey) };
  context.call(cloudCall({ action: 'GrowNodeGroup', name, size: to }), ['order', tag], { periodic: false });
}

/** The cloud has accepted or refused an order. */
export function orderAnswered(state: AutoscalerState, given: Order, answer: Answer, context: ControllerContext): void {
  const { group, from, to, max, pods } = given;
  if (!isSuccess(answer)) {
    backOff(state, group, context.now);
    const message = `Scale-up failed for group ${group}: ${errorOf(answer)}`;
    warn(context, 'static_autoscaler.go:533', message);
    statusEvent(context, 'Warning', 'FailedToScaleUpGroup', message);
    return;
  }
  coolDown(state, context.now + (state.settings as Settings).afterAddMs);
  const size = `size set to ${to} instead of ${from} (max: ${max})`;
  statusEvent(context, 'Normal', 'ScaledUpGroup', `Scale-up: group ${group} ${size}`);
  const message = `pod triggered scale-up: [{${group} ${from}->${to} (max: ${max})}]`;
  for (const pod of pods.flatMap((key) => context.store<Pod>('pods').get(key) ?? []))
    context.event(pod, 'Normal', 'TriggeredScaleUp', message);
  context.announce({ say: 'nodes-ordered', group, nodes: to - from, pods: pods.length });
}

/** Upstream repeats this Event at every scan. Here a pod gets it whenever the reasons change. */
function reportUnhelped({ state, context }: Scan, refusals: ReadonlyMap<Pod, readonly string[]>): void {
  const news: (readonly string[])[] = [];
  for (const [pod, reasons] of refusals) {
    const counted = [...new Set(reasons)].sort().map((one) => `${reasons.filter((it) => it === one).length} ${one}`);
    const why = reasons.includes(CLUSTER_IS_FULL) ? CLUSTER_IS_FULL : counted.join(', ');
    if (state.unhelped.get(uidOf(pod)) === why) continue;
    state.unhelped.set(uidOf(pod), why);
    context.event(pod, 'Normal', 'NotTriggerScaleUp', `pod didn't trigger scale-up: ${why}`);
    news.push(reasons);
  }
  const [reasons] = news;
  if (reasons === undefined) return;
  info(context, 'orchestrator.go:170', 'No expansion options');
  const isFull = reasons.length > 0 && reasons.every((one) => one === GROUP_IS_FULL || one === CLUSTER_IS_FULL);
  context.announce({
    say: 'no-node-added',
    because: isFull ? 'full' : reasons.includes(BACKED_OFF) ? 'backoff' : 'other',
  });
}
