import { bytes } from '../../../model/api/quantity.ts';
import { type Effect, send, timer } from '../../kernel/types.ts';
import type { DiskUsage } from '../cri/messages.ts';
import type { Container, ContainerdState, FileRow, Sandbox } from './state.ts';

/** Volumes are measured once a minute, and the kubelet looks at the figures every 10 s: this is the middle of the wait. */
const MEASURED_AFTER_MS = 40_000;

/** Root of a container's own layer, which goes with it. */
export const layerOf = (containerId: string): string => `/run/containerd/${containerId}`;
const homeOf = (podUid: string): string => `/var/lib/kubelet/pods/${podUid}`;

export const freeDiskBytes = (state: ContainerdState): number =>
  Math.max(0, bytes(state.config.ephemeralStorage) - state.diskUsedBytes);

/** Stores a file or a directory of the node, with the directories above it. */
export function putFile(state: ContainerdState, path: string, row: FileRow): void {
  state.diskUsedBytes += (row.bytes ?? 0) - (state.files.get(path)?.bytes ?? 0);
  state.files.set(path, row);
  const directory = path.slice(0, Math.max(0, path.lastIndexOf('/')));
  if (directory !== '' && !state.files.has(directory)) putFile(state, directory, {});
}

/** Removes all that was written below a path of the node. */
export function removeTree(state: ContainerdState, path: string): void {
  state.diskUsedBytes -= state.files.delete(path)?.bytes ?? 0;
  for (const key of [...state.files.keysBy('directory', path)]) removeTree(state, key);
}

/** The size of all that was written below a path of the node. */
export function bytesBelow(state: ContainerdState, path: string): number {
  let sum = state.files.get(path)?.bytes ?? 0;
  for (const key of state.files.keysBy('directory', path)) sum += bytesBelow(state, key);
  return sum;
}

/** With its last sandbox go the files of a pod. */
export function removePodFiles(state: ContainerdState, { config: { namespace, name, uid } }: Sandbox): void {
  if (!state.sandboxes.by('pod', `${namespace}/${name}`).some(({ config }) => config.uid === uid))
    removeTree(state, homeOf(uid));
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
    bytesBelow(state, path),
  ]);
  const layers = running.map((row) => [row.config.name, bytesBelow(state, layerOf(row.id))]);
  return {
    type: 'diskUsage',
    reply: true,
    podUid: uid,
    layers: Object.fromEntries(layers),
    volumes: Object.fromEntries(volumes),
  };
}
