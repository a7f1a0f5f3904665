import type { Pod } from '../../model/api/generated/types.ts';
import { bytes, cpuMillis as millicores } from '../../model/api/quantity.ts';
import type { Mirror } from '../session/mirror.ts';

export interface Requested {
  readonly cpuMillis: number;
  readonly memoryBytes: number;
}

const requests = new WeakMap<Pod, Requested>();

/** What the pods of a node have asked for, those that are over left out: what the scheduler counts. */
export function requestedOn(mirror: Mirror, node: string): Requested {
  let cpuMillis = 0;
  let memoryBytes = 0;
  for (const key of mirror.podsOnNode(node)) {
    const pod = mirror.object<Pod>(key);
    if (pod === undefined || pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') continue;
    const asked = requestOf(pod);
    cpuMillis += asked.cpuMillis;
    memoryBytes += asked.memoryBytes;
  }
  return { cpuMillis, memoryBytes };
}

function requestOf(pod: Pod): Requested {
  let asked = requests.get(pod);
  if (asked === undefined) {
    asked = { cpuMillis: 0, memoryBytes: 0 };
    for (const { resources } of pod.spec?.containers ?? []) {
      asked = {
        cpuMillis: asked.cpuMillis + millicores(resources?.requests?.cpu),
        memoryBytes: asked.memoryBytes + bytes(resources?.requests?.memory),
      };
    }
    requests.set(pod, asked);
  }
  return asked;
}
