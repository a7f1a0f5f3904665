import { bytes } from '../../../model/api/quantity.ts';
import { type Effect, send, timer } from '../../kernel/types.ts';
import type { DiskUsage } from '../../os/cri/messages.ts';
import { bytesBelow, removeTree, usedBytes } from '../../os/shell/disk.ts';
import type { Container, ContainerdState, Sandbox } from './state.ts';

/** Volumes are measured once a minute, and the kubelet looks at the figures every 10 s: this is the middle of the wait. */
const MEASURED_AFTER_MS = 40_000;

/** Root of a container's own layer, which goes with it. */
export const layerOf = (containerId: string): string => `/run/containerd/${containerId}`;
const homeOf = (podUid: string): string => `/var/lib/kubelet/pods/${podUid}`;

export const freeDiskBytes = (state: ContainerdState): number =>
  Math.max(0, bytes(state.config.ephemeralStorage) - usedBytes(state.files));

/** With its last sandbox go the files of a pod. */
export function removePodFiles(
  state: ContainerdState,
  { config: { namespace, name, uid } }: Sandbox,
  containers: readonly Container[],
): void {
  if (state.sandboxes.by('pod', `${namespace}/${name}`).some(({ config }) => config.uid === uid)) return;
  removeTree(state.files, homeOf(uid));
  for (const { config } of containers)
    for (const { hostPath, files } of config.mounts) if (files) state.volumes.delete(hostPath);
}

/** A container's files have grown: if its pod has a limit for them, they will be measured. */
export function measureLater(state: ContainerdState, { config, podSandboxId }: Container): Effect[] {
  const sandbox = state.sandboxes.get(podSandboxId);
  if (config.storageBytes === undefined || !sandbox || sandbox.isMeasured) return [];
  const { layers, volumes } = usageOf(state, sandbox);
  if ([...Object.values(layers), ...Object.values(volumes)].reduce((a, b) => a + b, 0) <= config.storageBytes)
    return [];
  state.sandboxes.set(podSandboxId, { ...sandbox, isMeasured: true });
  return [measureTimer(sandbox)];
}

/** Only the first measuring of a pod is news. */
export const measureTimer = ({ id, isMeasured }: Sandbox): Effect =>
  timer(`measure/${id}`, MEASURED_AFTER_MS, { periodic: isMeasured === false });

/** Tells the kubelet what a pod has on the disk. */
export function measure(state: ContainerdState, podSandboxId: string): Effect[] {
  const sandbox = state.sandboxes.get(podSandboxId);
  if (sandbox?.state !== 'READY') return [];
  if (state.subscriber === '') return [measureTimer({ ...sandbox, isMeasured: false })];
  state.sandboxes.set(podSandboxId, { ...sandbox, isMeasured: false });
  return [send(state.subscriber, usageOf(state, sandbox))];
}

function usageOf(state: ContainerdState, { id, config: { uid } }: Sandbox): DiskUsage {
  const running = state.containers.by('sandbox', id).filter((row) => row.state === 'RUNNING');
  const directory = `${homeOf(uid)}/volumes/kubernetes.io~empty-dir`;
  const volumes = [...state.files.keysBy('directory', directory)].map((path) => [
    path.slice(directory.length + 1),
    bytesBelow(state.files, path),
  ]);
  const layers = running.map((row) => [row.config.name, bytesBelow(state.files, layerOf(row.id))]);
  return {
    type: 'diskUsage',
    reply: true,
    podUid: uid,
    layers: Object.fromEntries(layers),
    volumes: Object.fromEntries(volumes),
  };
}
