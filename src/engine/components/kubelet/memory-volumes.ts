/** Tokens, Secrets and the downward API are kept in a tmpfs that is no larger than the pod's memory limit. */

import type { Container, Pod, Volume } from '../../../model/api/generated/types.ts';
import { bytes } from '../../../model/api/quantity.ts';
import { requestsOf } from '../../../model/pods/resource-requests.ts';
import { LEAST_MEMORY_LIMIT } from '../../os/cri/memory-limits.ts';
import { containersOf, initContainersOf } from './resources.ts';

const PAGE_BYTES = 4096;

/** The memory limit of the pod's cgroup, if that is too small to start in. Source: pkg/kubelet/cm/helpers_linux.go */
export function tinyMemoryLimitOf(pod: Pod): number | undefined {
  let limit = bytes(pod.spec.resources?.limits?.memory);
  if (limit === 0) {
    const isLimited = ({ resources }: Container): boolean => bytes(resources?.limits?.memory) > 0;
    if (!containersOf(pod).every(isLimited) || !initContainersOf(pod).every(isLimited)) return undefined;
    limit = requestsOf(pod, 'limits').memoryBytes;
  }
  return limit < LEAST_MEMORY_LIMIT ? limit : undefined;
}

export const isInMemory = ({ secret, projected, downwardAPI }: Volume): boolean =>
  Boolean(secret ?? projected ?? downwardAPI);

/** The first file that does not fit. Each takes whole pages. Source: pkg/volume/emptydir/empty_dir.go */
export function fileWithoutRoom(files: Readonly<Record<string, string>>, limitBytes: number): string | undefined {
  let pages = Math.ceil(limitBytes / PAGE_BYTES);
  for (const [path, text] of Object.entries(files)) {
    pages -= Math.ceil(text.length / PAGE_BYTES);
    if (pages < 0) return path;
  }
  return undefined;
}
