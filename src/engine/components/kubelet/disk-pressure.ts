/** Source: pkg/kubelet/eviction (eviction_manager.go, helpers.go) */

import { bytes, quantityOf } from '../../../model/api/quantity.ts';
import { bytesBelow, type Disk, usedBytes } from '../../os/shell/disk.ts';
import { firstVictim } from './eviction.ts';
import { type Kubelet, nodeEvent } from './kubelet.ts';
import { nodeChanged } from './node-status.ts';
import { containersOf } from './resources.ts';
import { settingsOf } from './settings.ts';
import { EVICTED, type PodWorker } from './state.ts';
import { evictionGraceSeconds, metThreshold, pressureBytes } from './thresholds.ts';
import { endByVerdict } from './worker.ts';

/** `nodefs.available<10%` */
const DEFAULT_SHARE = 0.1;

/** The node's disk, which the kubelet shares with containerd. */
interface NodeDisk {
  readonly files: Disk;
  readonly containers: {
    values(): Iterable<{ readonly id: string; readonly podUid: string; readonly config: { readonly name: string } }>;
  };
}

/** Housekeeping: reports DiskPressure while the disk is nearly full, and evicts one pod each time. */
export function checkDisk(k: Kubelet): void {
  const { state, env } = k;
  const { node, config } = state;
  const disk = env.machineAt?.(env.host)?.diskOf('containerd') as NodeDisk | undefined;
  if (disk === undefined) return;
  const capacity = bytes(config.ephemeralStorage);
  const available = Math.max(0, capacity - usedBytes(disk.files));
  const { disk: thresholds = { hard: String(Math.floor(capacity * DEFAULT_SHARE)) }, pressureTransitionMs } =
    settingsOf(config);
  const met = metThreshold(k, 'diskLowSince', thresholds, available);
  if (available >= pressureBytes(thresholds)) {
    if (node.diskPressureAt === undefined || env.now - node.diskPressureAt < pressureTransitionMs) return;
    delete node.diskPressureAt;
    report(k, 'NodeHasNoDiskPressure');
    return;
  }
  const isNew = node.diskPressureAt === undefined;
  node.diskPressureAt = env.now;
  if (isNew) report(k, 'NodeHasDiskPressure');
  if (met === undefined) return;
  nodeEvent(k, 'Warning', 'EvictionThresholdMet', 'Attempting to reclaim ephemeral-storage');
  // What a pod writes into a hostPath or a claim is not counted as its own.
  const layers = [...disk.containers.values()].map(({ id, podUid, config: { name } }) => ({
    podUid,
    name,
    used: bytesBelow(disk.files, `/run/containerd/${id}`),
  }));
  const layersOf = ({ uid }: PodWorker) => layers.filter(({ podUid }) => podUid === uid);
  const requestOf = ({ pod }: PodWorker, name: string): string =>
    containersOf(pod).find((one) => one.name === name)?.resources?.requests?.['ephemeral-storage'] ?? '0';
  const excessOf = (worker: PodWorker): number =>
    layersOf(worker).reduce(
      (sum, { name, used }) => sum + used + LEAST_BYTES - bytes(requestOf(worker, name)),
      bytesBelow(disk.files, `/var/lib/kubelet/pods/${worker.uid}`),
    );
  const victim = firstVictim([...state.pods.values()], excessOf);
  if (victim === undefined) return;
  let message = `The node was low on resource: ephemeral-storage. Threshold quantity: ${met.quantity}, available: ${quantityOf(available - (available % 1024), 'BinarySI')}. `;
  for (const { name, used } of layersOf(victim))
    if (used > bytes(requestOf(victim, name)))
      message += `Container ${name} was using ${quantityOf(used, 'BinarySI')}, request is ${requestOf(victim, name)}, has larger consumption of ephemeral-storage. `;
  const verdict = { reason: EVICTED, message, disruption: { reason: 'TerminationByKubelet', message } };
  endByVerdict(k, victim, verdict, evictionGraceSeconds(k, victim, met));
}

/** Even a container that writes nothing has a log, and directories in its layer. */
const LEAST_BYTES = 4096;

function report(k: Kubelet, reason: string): void {
  nodeChanged(k);
  nodeEvent(k, 'Normal', reason, `Node ${k.state.config.name} status is now: ${reason}`);
}
