import { bytes, quantityOf } from '../../../model/api/quantity.ts';
import { groupBy } from '../../../model/lists.ts';
import type { DiskUsage, ListPodStats, ListPodStatsResponse, MemoryNotification } from '../../os/cri/messages.ts';
import { after, callRuntime, type Kubelet, nodeEvent } from './kubelet.ts';
import { nodeChanged } from './node-status.ts';
import { containerOf, isCritical, podRequests } from './resources.ts';
import { settingsOf } from './settings.ts';
import { EVICTED, type PodWorker, type Verdict } from './state.ts';
import { storageExcess } from './storage-limits.ts';
import { evictionGraceSeconds, metThreshold, pressureBytes } from './thresholds.ts';
import { endByVerdict } from './worker.ts';

/** Source: pkg/kubelet/eviction/eviction_manager.go */
const HOUSEKEEPING_MS = 10_000;

/** Memory is short, or is not any more, or has run out. Source: pkg/kubelet/oom/oom_watcher_linux.go */
export function memoryNotified(k: Kubelet, { availableBytes, victim }: MemoryNotification): void {
  const { node } = k.state;
  if (victim)
    nodeEvent(
      k,
      'Warning',
      'SystemOOM',
      `System OOM encountered, victim process: ${victim.process}, pid: ${victim.pid}`,
    );
  if (victim || availableBytes >= pressureBytes(settingsOf(k.state.config).memory)) return;
  if (!node.memoryPressure) {
    node.memoryPressure = true;
    nodeChanged(k);
  }
  node.pressureAt = k.env.now;
  measure(k);
}

function measure(k: Kubelet): void {
  callRuntime<ListPodStats>(k, { type: 'listPodStats' }, { uid: '' }, true);
}

/** Housekeeping, as long as there is pressure. */
export function evictionDue(k: Kubelet): void {
  if (k.state.node.memoryPressure) measure(k);
}

/** A pod that has written more than it may is evicted. That is its own doing, and no disruption. */
export function diskMeasured(k: Kubelet, usage: DiskUsage): void {
  const worker = k.state.pods.get(usage.podUid);
  if (worker?.stage !== 'sync' || isCritical(worker.pod)) return;
  const message = storageExcess(worker.pod, usage, k.env.version);
  if (message) endByVerdict(k, worker, { reason: EVICTED, message }, 1);
}

type Usage = ListPodStatsResponse['containers'][number];

/** What the pods use: one of them is evicted, or the pressure has been over for long enough. */
export function statsMeasured(k: Kubelet, { availableBytes, containers, error }: ListPodStatsResponse): void {
  const { state, env } = k;
  const { node } = k.state;
  if (error !== undefined || !node.memoryPressure) return;
  const { memory, pressureTransitionMs } = settingsOf(state.config);
  const met = metThreshold(k, 'memoryLowSince', memory, availableBytes);
  if (availableBytes >= pressureBytes(memory)) {
    if (env.now - node.pressureAt >= pressureTransitionMs) {
      node.memoryPressure = false;
      nodeChanged(k);
    } else after(k, 'eviction', HOUSEKEEPING_MS, true);
    return;
  }
  node.pressureAt = env.now;
  after(k, 'eviction', HOUSEKEEPING_MS, true);
  if (met === undefined) return;
  nodeEvent(k, 'Warning', 'EvictionThresholdMet', 'Attempting to reclaim memory');
  const used = groupBy(containers, ({ podUid }) => podUid);
  const running = [...state.pods.values()].filter(({ uid }) => used.has(uid));
  const victim = firstVictim(running, ({ uid, pod }) => total(used.get(uid)) - podRequests(pod).memoryBytes);
  if (victim === undefined) return;
  const why = verdict(victim, used.get(victim.uid) ?? [], met.quantity, availableBytes);
  endByVerdict(k, victim, why, evictionGraceSeconds(k, victim, met));
}

const total = (usages: readonly Usage[] = []): number =>
  usages.reduce((sum, { workingSetBytes }) => sum + workingSetBytes, 0);

/**
 * Over its request first, then the lower priority, then the larger excess. Static and critical pods are spared.
 * Source: pkg/kubelet/eviction/helpers.go (rankMemoryPressure, rankDiskPressureFunc)
 */
export function firstVictim(
  workers: readonly PodWorker[],
  excess: (worker: PodWorker) => number,
): PodWorker | undefined {
  const priority = ({ pod }: PodWorker): number => pod.spec?.priority ?? 0;
  return workers
    .filter((worker) => worker.stage === 'sync' && !isCritical(worker.pod))
    .sort(
      (a, b) => Number(excess(b) > 0) - Number(excess(a) > 0) || priority(a) - priority(b) || excess(b) - excess(a),
    )[0];
}

function verdict({ pod }: PodWorker, usages: readonly Usage[], threshold: string, availableBytes: number): Verdict {
  const available = quantityOf(availableBytes, 'BinarySI');
  let message = `The node was low on resource: memory. Threshold quantity: ${threshold}, available: ${available}. `;
  for (const { name, workingSetBytes } of usages) {
    const request = containerOf(pod, name)?.resources?.requests?.memory ?? '0';
    if (workingSetBytes <= bytes(request)) continue;
    const usage = quantityOf(workingSetBytes, 'BinarySI');
    message += `Container ${name} was using ${usage}, request is ${request}, has larger consumption of memory. `;
  }
  return { reason: EVICTED, message, disruption: { reason: 'TerminationByKubelet', message } };
}
