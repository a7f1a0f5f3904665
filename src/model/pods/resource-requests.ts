import type { Container, Pod } from '../api/generated/types.ts';
import { bytes, cpuMillis as millicores, type Requests } from '../api/quantity.ts';
import type { ClusterState } from '../state/cluster-state.ts';

/** Limits add up in the same way as requests. */
type Sort = 'requests' | 'limits';

/**
 * What a pod counts for at the scheduler: its containers and sidecars together, or more if an init container needs more
 * at its turn, and the overhead.
 * Source: staging/src/k8s.io/component-helpers/resource/helpers.go, PodRequests
 */
export function requestsOf({ spec }: Pod, sort: Sort = 'requests'): Requests {
  const of = (resource: 'cpu' | 'memory', quantity: (text: string | undefined) => number): number => {
    const request = (container: Container): number => quantity(container.resources?.[sort]?.[resource]);
    let sum = (spec?.containers ?? []).reduce((total, container) => total + request(container), 0);
    let sidecars = 0;
    let start = 0;
    for (const container of spec?.initContainers ?? []) {
      if (container.restartPolicy === 'Always') {
        sidecars += request(container);
        start = Math.max(start, sidecars);
      } else start = Math.max(start, sidecars + request(container));
    }
    sum = Math.max(sum + sidecars, start);
    return sum + quantity(spec?.overhead?.[resource]);
  };
  return { cpuMillis: of('cpu', millicores), memoryBytes: of('memory', bytes) };
}

/** What the pods of a node reserve together. */
export function requestedOn(
  node: string,
  state: ClusterState,
  sort: Sort = 'requests',
): Requests & { readonly pods: number } {
  let cpuMillis = 0;
  let memoryBytes = 0;
  let pods = 0;
  for (const key of state.podsOnNode(node)) {
    const pod = state.object<Pod>(key);
    if (pod === undefined || pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') continue;
    const requests = requestsOf(pod, sort);
    cpuMillis += requests.cpuMillis;
    memoryBytes += requests.memoryBytes;
    pods += 1;
  }
  return { cpuMillis, memoryBytes, pods };
}
