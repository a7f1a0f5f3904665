/** What runc needs to start a process, and how it says that it could not. Source: runc libcontainer/process_linux.go */

import { LEAST_MEMORY_LIMIT } from '../../os/cri/memory-limits.ts';
import { imageFor } from './images.ts';
import type { Container, ContainerdState } from './state.ts';

const FAILED =
  'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process';

export const INIT_KILLED = 'container init was OOM-killed (memory limit too low?)';

export const cannotStart = (why: string): string =>
  why === INIT_KILLED ? `${FAILED}: ${why}` : `${FAILED}: error during container init: ${why}`;

/** Why runc gives up before it looks for the program. */
export function refusalOfRunc(state: ContainerdState, row: Container): string | undefined {
  if (state.config.copied) return undefined;
  if (isTooSmall(row.config.linux.memoryLimitBytes)) return INIT_KILLED;
  const binary = row.config.envs.find(({ value }) => value.includes('\0'));
  if (binary) return `invalid environment variable "${binary.key}": contains nul byte (\\x00)`;
  return missingMountPoint(row);
}

/**
 * In a distribution, /var/run is a link to /run. The kubelet makes the mount points inside its read-only volumes, but
 * does not know of that link, so the token finds none below a Secret at /run/secrets.
 */
function missingMountPoint({ id, config }: Container): string | undefined {
  for (const outer of config.mounts) {
    if (outer.files === undefined || !/^\/run(\/|$)/.test(outer.containerPath)) continue;
    const directory = outer.containerPath.replace(/\/?$/, '/');
    const inner = config.mounts.find(({ containerPath }) => containerPath.startsWith(`/var${directory}`));
    const { system } = imageFor(config);
    if (inner === undefined || system === undefined || system === 'busybox') continue;
    const [name] = inner.containerPath.slice(`/var${directory}`.length).split('/');
    const root = `/run/containerd/io.containerd.runtime.v2.task/k8s.io/${id}/rootfs`;
    return `error mounting "${inner.hostPath}" to rootfs at "${inner.containerPath}": mkdir ${root}${directory}${name}: read-only file system`;
  }
  return undefined;
}

/** Whether runc's own first process does not fit into a memory limit. A limit of 0 is none. */
export const isTooSmall = (limitBytes = 0): boolean => limitBytes > 0 && limitBytes < LEAST_MEMORY_LIMIT;
